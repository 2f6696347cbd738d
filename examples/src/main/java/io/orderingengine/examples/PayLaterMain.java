package io.orderingengine.examples;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;

/** Demonstrates unpaid orders: one is paid later, one is cancelled, and one expires. */
public final class PayLaterMain {
  private static final Instant NOON = Instant.parse("2030-06-01T12:00:00Z");

  private PayLaterMain() {}

  public static void main(String[] args) {
    var clock = SettableClock.at(NOON);
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .store(InMemoryStore.create())
            .clock(clock)
            .unpaidOrdersExpireAfter(Duration.ofMinutes(30))
            .build()) {
      UserId ada = register(engine, "Ada");
      ProductOptionId mug = mugs(engine, 3);
      Checkout one = Checkout.by(ada).item(mug, 1);
      Order paid = engine.orders().place(one).orElseThrow();
      Order cancelled = engine.orders().place(one).orElseThrow();
      Order forgotten = engine.orders().place(one).orElseThrow();
      System.out.println(
          "placed 3 orders, to be paid by " + forgotten.expiresAt() + stock(engine, mug));

      System.out.println(
          "pay the first:      " + describe(engine.orders().forUser(ada).pay(paid.id())));
      System.out.println(
          "cancel the second:  " + describe(engine.orders().forUser(ada).cancel(cancelled.id())));
      clock.set(NOON.plus(Duration.ofMinutes(30)));
      System.out.println(
          "pay the third late: " + describe(engine.orders().forUser(ada).pay(forgotten.id())));
      int expired = engine.maintenance().runOnce().expiredOrders();
      System.out.println("maintenance:        expired " + expired + " order" + stock(engine, mug));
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

  private static String stock(OrderingEngine engine, ProductOptionId id) {
    return "; mugs in stock: " + engine.catalog().findOption(id).orElseThrow().stock();
  }

  private static String describe(Outcome<Order> outcome) {
    return outcome.fold(
        order -> "order is " + order.state(),
        rejection -> "rejected with " + rejection.code() + ": " + rejection.message());
  }
}
