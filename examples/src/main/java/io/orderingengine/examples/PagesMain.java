package io.orderingengine.examples;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Optional;

/** Demonstrates pagination, both within one loop and across web requests with a page token. */
public final class PagesMain {
  private PagesMain() {}

  public static void main(String[] args) {
    try (OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build()) {
      UserId ada = shopped(engine, 7);

      Optional<String> token = Optional.of(PageRequest.newestFirst(3).token());
      while (token.isPresent()) {
        token = printOrders(engine, ada, token.get());
      }

      Optional<PageRequest> request = Optional.of(PageRequest.oldestFirst(4));
      while (request.isPresent()) {
        Page<BalanceEntry> page = engine.balances().history(ada, request.get());
        System.out.println(
            "page of balance changes, oldest first: " + page.map(BalanceEntry::amount).items());
        request = page.next();
      }
    }
  }

  /**
   * Simulates a web request: prints the page of orders for {@code token}, and returns the next
   * page's token.
   */
  private static Optional<String> printOrders(OrderingEngine engine, UserId user, String token) {
    Page<Order> page = engine.orders().page(OrderQuery.all().ofUser(user), PageRequest.of(token));
    System.out.println(
        "page of order totals, newest first: " + page.map(Order::totalAmount).items());
    return page.next().map(PageRequest::token);
  }

  /** Registers a user and places {@code times} orders. The nth order is for n pens. */
  private static UserId shopped(OrderingEngine engine, int times) {
    NewUser rich = NewUser.named("Ada").openingBalance(Money.of(10_000));
    UserId ada = engine.users().register(rich).orElseThrow().id();
    NewProduct pens = NewProduct.of("Acme", "Pen").option("blue", Money.of(100), 1_000);
    ProductOptionId pen = engine.catalog().add(pens).orElseThrow().options().get(0).id();
    for (int i = 1; i <= times; i++) {
      engine.orders().checkout(Checkout.by(ada).item(pen, i)).orElseThrow();
    }
    return ada;
  }
}
