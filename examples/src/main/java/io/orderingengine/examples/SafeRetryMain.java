package io.orderingengine.examples;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.UserOrders;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;

/** Demonstrates idempotency keys: repeating a checkout with the same key creates only one order. */
public final class SafeRetryMain {
  private SafeRetryMain() {}

  public static void main(String[] args) {
    try (OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build()) {
      UserId ada = register(engine, "Ada");
      ProductOptionId mug = mugs(engine, 5);
      String key = "cart-17";
      UserOrders orders = engine.orders().forUser(ada);
      System.out.println("key has an order:     " + orders.findByKey(key).isPresent());

      Checkout cart = Checkout.by(ada).item(mug, 2);
      System.out.println("checkout:             " + describe(engine.orders().checkout(cart, key)));
      System.out.println("same key, same cart:  " + describe(engine.orders().checkout(cart, key)));
      System.out.println(
          "same key, other cart: " + describe(engine.orders().checkout(cart.item(mug, 1), key)));

      System.out.println("key has an order:     " + orders.findByKey(key).isPresent());
      System.out.println(
          "Ada's balance:        " + engine.balances().find(ada).orElseThrow().amount());
    }
  }

  private static UserId register(OrderingEngine engine, String name) {
    NewUser user = NewUser.named(name).openingBalance(Money.of(10_000));
    return engine.users().register(user).orElseThrow().id();
  }

  private static ProductOptionId mugs(OrderingEngine engine, long stock) {
    NewProduct mug = NewProduct.of("Acme", "Mug").option("red", Money.of(4_000), stock);
    return engine.catalog().add(mug).orElseThrow().options().get(0).id();
  }

  private static String describe(Outcome<Order> outcome) {
    return outcome.fold(
        order -> "order " + order.id(),
        rejection -> "rejected with " + rejection.code() + ": " + rejection.message());
  }
}
