package com.example.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.value.Outcome;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
public class GreetingService {
  private final OrderingEngine engine;
  private final GreetingRepository greetings;

  GreetingService(OrderingEngine engine, GreetingRepository greetings) {
    this.engine = engine;
    this.greetings = greetings;
  }

  /**
   * Places an order. Runs a query first, so that MySQL takes the transaction's snapshot before the
   * engine is called.
   */
  public Order place(Checkout cart) {
    greetings.count();
    return engine.orders().place(cart).orElseThrow();
  }

  public Order order(Checkout cart, String text) {
    Order order = engine.orders().checkout(cart).orElseThrow();
    greetings.save(new Greeting(order.id().value(), text));
    if (text.isBlank()) {
      throw new IllegalArgumentException("a card without a text");
    }
    return order;
  }

  /**
   * Checks out with an idempotency key, and returns false if the checkout was a replay. Runs a
   * query first, so that MySQL takes its snapshot before the engine is called.
   */
  public boolean orderOnce(Checkout cart, String key) {
    greetings.count();
    Outcome<Order> outcome = engine.orders().place(cart, key);
    Order order = outcome.orElseThrow();
    if (!outcome.wasReplayed()) {
      greetings.save(new Greeting(order.id().value(), key));
    }
    return !outcome.wasReplayed();
  }
}
