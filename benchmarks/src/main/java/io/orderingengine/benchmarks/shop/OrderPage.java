package io.orderingengine.benchmarks.shop;

import java.util.List;
import java.util.Map;

/**
 * What a customer sees on an order's page.
 *
 * @param address the delivery address as {@link Address#metadata}, or an empty map
 * @param refunds the amounts of the credit notes
 */
public record OrderPage(
    String paymentStatus,
    long amount,
    List<Item> items,
    Map<String, String> address,
    List<String> trackingNumbers,
    List<Long> refunds) {
  /** One line of the order. */
  public record Item(long sku, long quantity, long unitPrice) {}

  /** Returns whether this page shows the cart as paid, and neither shipped nor refunded. */
  public boolean confirms(Cart cart) {
    return paymentStatus.equals("PAID")
        && amount == Math.max(0, cart.total() - SeedData.DISCOUNT)
        && items.stream()
            .map(item -> new Cart.Line(item.sku, item.quantity))
            .toList()
            .equals(cart.lines())
        && items.stream().mapToLong(item -> item.quantity * item.unitPrice).sum() == cart.total()
        && address.equals(cart.address() == null ? Map.of() : cart.address().metadata())
        && trackingNumbers.isEmpty()
        && refunds.isEmpty();
  }
}
