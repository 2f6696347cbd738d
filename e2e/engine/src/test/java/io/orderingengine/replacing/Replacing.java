package io.orderingengine.replacing;

import io.orderingengine.order.Checkout;
import io.orderingengine.user.UserId;

/**
 * The order that a cart names, or null, and the form in which the cart names it.
 *
 * @param owner the user whom the cart names as the order's owner, rightly or wrongly, or null
 * @param evenIfPaid always false if the cart names an owner
 */
record Replacing(BookedOrder order, UserId owner, boolean evenIfPaid) {
  Replacing withOrder(BookedOrder other) {
    return new Replacing(other, owner, evenIfPaid);
  }

  /** Returns whether the order belongs to the named owner, or without one to the cart's user. */
  boolean findsOrder(Cart cart) {
    return order.user().equals(owner == null ? cart.user() : owner);
  }

  Checkout addTo(Checkout cart) {
    if (order == null) {
      return cart;
    }
    if (owner != null) {
      return cart.replacingOrderOf(owner, order.id);
    }
    return evenIfPaid ? cart.replacingEvenIfPaid(order.id) : cart.replacing(order.id);
  }
}
