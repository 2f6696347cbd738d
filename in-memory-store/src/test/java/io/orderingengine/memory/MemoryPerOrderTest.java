package io.orderingengine.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Checks that an order uses as much memory as the Javadoc of {@link InMemoryStore} states. The test
 * takes about a second, because it creates many orders.
 */
@Isolated
@Tag("everything")
class MemoryPerOrderTest {
  private static final int ORDERS = 20_000;

  @Test
  void memoryPerOrderMatchesJavadoc() {
    OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(InMemoryStore.create()).build();
    NewUser rich = NewUser.named("Ada").openingBalance(Money.of(1_000_000_000));
    UserId ada = engine.users().register(rich).orElseThrow().id();
    NewProduct mug = NewProduct.of("Acme", "Mug");
    for (String colour : List.of("red", "green", "blue")) {
      mug = mug.option(colour, Money.of(10), 1_000_000);
    }
    List<ProductOption> options = engine.catalog().add(mug).orElseThrow().options();
    order(engine, ada, options, 0);
    long before = usedBytes();
    order(engine, ada, options, 1);
    long perOrder = (usedBytes() - before) / ORDERS;
    System.out.println("in-memory store: " + perOrder + " bytes an order of three lines");
    assertThat(perOrder).isBetween(950L, (long) InMemoryStore.BYTES_PER_ORDER);
    assertThat(
            engine.orders().forUser(ada).page(OrderQuery.all(), PageRequest.oldestFirst(1)).items())
        .as("the orders are still held")
        .hasSize(1);
  }

  private static void order(
      OrderingEngine engine, UserId user, List<ProductOption> options, int round) {
    for (int i = 0; i < ORDERS; i++) {
      Checkout cart = Checkout.by(user);
      for (ProductOption option : options) {
        cart = cart.item(option.id(), 1);
      }
      engine.orders().checkout(cart, "cart-" + round + "-" + i).orElseThrow();
    }
  }

  private static long usedBytes() {
    Runtime runtime = Runtime.getRuntime();
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 5; i++) {
      System.gc();
      least = Math.min(least, runtime.totalMemory() - runtime.freeMemory());
    }
    return least;
  }
}
