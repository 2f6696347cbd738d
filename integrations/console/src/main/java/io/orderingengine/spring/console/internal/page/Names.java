package io.orderingengine.spring.console.internal.page;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.order.OrderItem;
import io.orderingengine.payment.Transfer;
import io.orderingengine.user.User;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names under which the console shows entities. */
public final class Names {
  private Names() {}

  public static String of(Product product) {
    return Stream.of(product.brand(), product.name())
        .filter(part -> part != null && !part.isEmpty())
        .collect(Collectors.joining(" "));
  }

  public static String of(Product product, ProductOption option) {
    return option.value().isEmpty() ? of(product) : of(product) + ", " + option.value();
  }

  public static String of(OrderingEngine engine, ProductOption option) {
    return engine
        .catalog()
        .find(option.productId())
        .map(product -> of(product, option))
        .orElse(option.value());
  }

  /** Returns the coupon's name, or else its code, or else its id. */
  public static String of(Coupon coupon) {
    return Objects.requireNonNullElse(
        coupon.name(), Objects.requireNonNullElse(coupon.externalId(), "" + coupon.id()));
  }

  /**
   * Returns an item's name, or its option id if the item has no name. Items that were stored before
   * names were recorded have none.
   */
  public static String of(OrderItem item) {
    return Objects.requireNonNullElse(item.name(), "" + item.optionId());
  }

  /** Returns a payment's id, or a transfer's reference as it was entered. */
  public static String ofPayment(String id) {
    return Transfer.isTransfer(id) ? id.substring(Transfer.paymentIdOf("").length()) : id;
  }

  /** Returns whether the customer was erased. Only an erasure leaves a user without a name. */
  public static boolean isErased(User customer) {
    return customer.name().isEmpty();
  }
}
