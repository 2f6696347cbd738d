package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Measures how long abandoned orders take to expire. It runs only when selected explicitly; see
 * benchmarks/README.md.
 */
final class AbandonedOrdersBenchmark extends StripeFixture {
  private static final int ORDERS = Integer.getInteger("orders", 10_000);
  private static final int PER_SECOND = Integer.getInteger("rate", 100);

  @Test
  void ordersWithOpenPaymentsExpire() {
    List<OrderId> orders = Stream.generate(this::abandon).limit(ORDERS).toList();
    account.slowDown(200, PER_SECOND);
    shop.clock().advance(Duration.ofMinutes(31));
    long start = System.nanoTime();
    var running = engine.maintenance().start();
    try (running) {
      for (OrderId id : orders) {
        while (engine.orders().find(id).orElseThrow().status() != OrderStatus.CANCELLED) {
          assertThat(Duration.ofNanos(System.nanoTime() - start))
              .isLessThan(Duration.ofMinutes(30));
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
          shop.clock().advance(Duration.ofMillis(100));
        }
      }
    }
    System.out.printf(
        "%d orders expired in %d s, with %d requests, of which %d got status 429%n",
        ORDERS,
        Duration.ofNanos(System.nanoTime() - start).toSeconds(),
        account.requests(),
        account.limited());
    assertThat(account.all("payment_intent", "status")).hasSize(ORDERS).containsOnly("canceled");
  }

  private OrderId abandon() {
    OrderId id = place(shop, 1_000);
    var intent = Map.of("status", "requires_payment_method", "amount_received", 0);
    engine.payments().open(id, account.add("pi", intent)).orElseThrow();
    return id;
  }
}
