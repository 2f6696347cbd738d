package io.orderingengine.examples.shop.storefront;

import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import java.io.Serializable;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A visit's cart. Immutable.
 *
 * @param checkout the items, the code and the order to replace; prices are quoted for each page
 * @param key the idempotency key of the next order. All tabs send the same key, so only one of them
 *     places an order, even if they reach different servers.
 */
record Cart(Checkout checkout, String engraving, String key) implements Serializable {
  static Cart of(Checkout checkout, String engraving) {
    return new Cart(checkout, engraving, UUID.randomUUID().toString());
  }

  static Cart empty() {
    return of(Checkout.byVisitor(), "");
  }

  Cart with(Checkout changed) {
    return new Cart(changed, engraving, key);
  }

  /** Returns a cart that replaces this order, which still holds the units and the code. */
  Cart placedAs(Order order) {
    return new Cart(
        checkout.replacingOrderOf(order.userId(), order.id()), engraving, "after-" + order.id());
  }

  /** Returns the unpaid order that the cart has become, or null. */
  @Nullable OrderId placed() {
    return checkout.replacesPaidOrder() ? null : checkout.replacedOrderId();
  }

  /** Returns the paid order that the customer has asked to change, or null. */
  @Nullable OrderId changing() {
    return checkout.replacesPaidOrder() ? checkout.replacedOrderId() : null;
  }

  long units() {
    return checkout.items().stream().mapToLong(CheckoutItem::quantity).sum();
  }
}
