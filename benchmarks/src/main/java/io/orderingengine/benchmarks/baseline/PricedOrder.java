package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.Cart;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A validated and priced order that a baseline implementation is about to write. The order's
 * payment, balance history entry and event all reuse the order's id.
 */
final class PricedOrder {
  final Cart cart;
  final long id;
  final Instant time = Instant.now().truncatedTo(ChronoUnit.MICROS);
  final long[] prices;
  final long[] discountShares;
  final long discount;
  final long paid;

  /**
   * Validates the cart, and splits the discount over its lines.
   *
   * @param prices the unit prices, in the order of the cart's lines
   * @throws BusinessRuleException if the total has changed or the balance is too low
   */
  PricedOrder(Cart cart, long id, long[] prices, long balance, long couponDiscount) {
    this.cart = cart;
    this.id = id;
    this.prices = prices;
    discount = Math.min(cart.total(), couponDiscount);
    paid = cart.total() - discount;
    discountShares = new long[prices.length];
    long sum = 0;
    long split = 0;
    for (int i = 0; i < prices.length; i++) {
      long lineTotal = Math.multiplyExact(prices[i], cart.lines().get(i).quantity());
      sum = Math.addExact(sum, lineTotal);
      discountShares[i] = Math.multiplyExact(discount, sum) / Math.max(1, cart.total()) - split;
      split += discountShares[i];
    }
    BusinessRuleException.unless(sum == cart.total(), "the total has changed");
    BusinessRuleException.unless(balance >= paid, "the balance is too low");
  }
}
