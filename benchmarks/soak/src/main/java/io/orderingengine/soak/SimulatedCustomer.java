package io.orderingengine.soak;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Random;

/** A simulated customer who randomly orders, pays, abandons orders, returns items and browses. */
final class SimulatedCustomer {
  private final OrderingEngine engine;
  private final List<ProductOptionId> options;
  private final Random random;
  private final UserId id;
  private int requests;

  /** Registers a new user. The seed determines the sequence of calls. */
  SimulatedCustomer(OrderingEngine engine, List<ProductOptionId> options, long seed) {
    this.engine = engine;
    this.options = options;
    random = new Random(seed);
    NewUser rich = NewUser.named("Ada").openingBalance(Money.of(Long.MAX_VALUE / 1_000_000));
    id = engine.users().register(rich).orElseThrow().id();
  }

  /** Performs one random action, which consists of one or two engine calls. */
  void visit() {
    switch (random.nextInt(10)) {
      case 0 ->
          engine.orders().place(cart(), key()).orElseThrow(); // left unpaid, so that it expires
      case 1 -> {
        Order order = engine.orders().place(cart(), key()).orElseThrow();
        engine.orders().pay(order.id(), key()).orElseThrow();
      }
      case 2 -> engine.orders().cancel(buy(cart()).id(), key()).orElseThrow();
      case 3 -> {
        Order order = buy(cart());
        ProductOptionId returned = order.items().get(0).optionId();
        engine
            .orders()
            .grantRefund(
                order.id(), NewRefund.empty().item(ReturnedItem.toStock(returned, 1)), key())
            .orElseThrow();
      }
      case 4 -> engine.balances().topUp(id, Money.of(1_000), key()).orElseThrow();
      case 5 -> {
        var unused = engine.orders().page(OrderQuery.all().ofUser(id), PageRequest.newestFirst(20));
      }
      case 6 -> {
        var unused = engine.balances().history(id, PageRequest.newestFirst(20));
      }
      default -> engine.orders().ship(buy(cart()).id()).orElseThrow();
    }
  }

  private Order buy(Checkout cart) {
    return engine.orders().checkout(cart, key()).orElseThrow();
  }

  private Checkout cart() {
    Checkout cart = Checkout.by(id);
    int first = random.nextInt(options.size());
    int items = 1 + random.nextInt(3);
    for (int i = 0; i < items; i++) {
      ProductOptionId option = options.get((first + i) % options.size());
      cart = cart.item(option, 1 + random.nextInt(3));
    }
    return cart;
  }

  private String key() {
    return id + "-" + requests++;
  }
}
