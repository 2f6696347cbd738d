package io.orderingengine.explorer;

import io.orderingengine.order.AlreadyReplaced;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Quote;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Submits the cart again after Back from the payment page, and then abandons the new order. */
record CartPage(SmallShop shop) {
  void submitAgain() {
    Checkout cart = shop.checkout().replacing(shop.id);
    Order before = shop.order();
    int commits = shop.commits;
    Quote quote = shop.orders.quotePlace(cart);
    Outcome<Order> outcome = shop.orders.place(cart, shop.newId());
    shop.require(
        outcome.rejection().equals(quote.problems().stream().findFirst()),
        "a quote predicts a replacement");
    shop.require(
        shop.successor == null
            || outcome
                .rejection()
                .equals(Optional.of(new AlreadyReplaced(shop.id, shop.successor))),
        "an order is replaced once");
    if (!outcome.isAccepted()) {
      shop.require(shop.commits == commits, "a rejected replacement stores nothing");
      shop.require(!mustBeReplaceable(before), "an unpaid order serves its own cart");
      return;
    }
    OrderId next = outcome.orElseThrow().id();
    if (!shop.bill.isCancelled && before.status() != OrderStatus.CANCELLED) {
      shop.require(mayBeReplaced(before), "a confirmed order is never replaced by accident");
      shop.successor = next;
      shop.cancelled();
    }
    shop.require(
        Objects.equals(
            shop.orders.forUser(shop.user).successors(List.of(shop.id)).get(shop.id),
            shop.successor),
        "exactly a replaced order has a successor");
    shop.require(
        outcome.orElseThrow().holds().equals(before.holds()), "no new cart escapes a hold");
    shop.orders.cancel(next).orElseThrow();
  }

  private boolean mustBeReplaceable(Order order) {
    return awaitsPayment(order)
        && shop.provider.received == 0
        && !shop.hasCorrection
        && !shop.warehouse.hasLosses
        && (shop.bill.hasCouponDiscount || !shop.hasStoppedIssuing)
        && shop.cart != Cart.OFTEN_CHANGED;
  }

  private boolean mayBeReplaced(Order order) {
    return awaitsPayment(order)
        && (shop.provider.received == 0 || !shop.provider.unrecorded.isEmpty())
        && shop.shipments().isEmpty()
        && shop.cart != Cart.OFTEN_CHANGED;
  }

  private static boolean awaitsPayment(Order order) {
    return order.status() == OrderStatus.PLACED && order.expiresAt() != null;
  }
}
