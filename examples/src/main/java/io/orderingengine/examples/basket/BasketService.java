package io.orderingengine.examples.basket;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.User;
import io.orderingengine.value.Outcome;

/** The example service under test in docs/guide/testing.md. */
public final class BasketService {
  private final OrderingEngine engine;

  public BasketService(OrderingEngine engine) {
    this.engine = engine;
  }

  public Outcome<Order> buy(User user, ProductOption option, String requestId) {
    Checkout cart = Checkout.by(user.id()).item(option.id(), 1);
    try {
      return engine.orders().place(cart, requestId);
    } catch (OutcomeUnknownException unknown) {
      return engine.orders().place(cart, requestId); // the same key, so at most one order
    }
  }
}
