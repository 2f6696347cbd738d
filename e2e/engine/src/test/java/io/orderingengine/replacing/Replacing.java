package io.orderingengine.replacing;

import io.orderingengine.order.Checkout;

/** The order that a cart names, or null, and the form in which the cart names it. */
record Replacing(BookedOrder order, boolean evenIfPaid) {
  Checkout addTo(Checkout cart) {
    if (order == null) {
      return cart;
    }
    return evenIfPaid ? cart.replacingEvenIfPaid(order.id) : cart.replacing(order.id);
  }
}
