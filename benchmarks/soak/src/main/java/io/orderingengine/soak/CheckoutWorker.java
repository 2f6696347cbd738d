package io.orderingengine.soak;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.UserId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A child process that runs checkouts and prints each acknowledged order. A checkout that fails or
 * has an unknown outcome is retried with the same idempotency key.
 */
final class CheckoutWorker {
  private CheckoutWorker() {}

  /**
   * Starts a worker that connects to {@code url}, and records its acknowledged orders in {@code
   * shop}. Each caller waits for a random time before a checkout, on average for {@code pause}.
   */
  static WorkerProcess start(SoakFixture shop, String url, String name, Duration pause)
      throws IOException {
    List<String> arguments = List.of(url, "" + shop.customer(), "" + shop.mug(), name, "" + pause);
    return WorkerProcess.start(
        CheckoutWorker.class,
        arguments,
        order -> shop.acknowledge(order.get(0), Long.parseLong(order.get(1))));
  }

  /**
   * Runs the worker. The arguments are the JDBC URL, the user id, the option id, the idempotency
   * key prefix and the average pause.
   */
  public static void main(String[] arguments) throws Exception {
    Checkout cart = Checkout.by(UserId.of(arguments[1])).item(ProductOptionId.of(arguments[2]), 1);
    Duration pause = Duration.parse(arguments[4]);
    WorkerProcess.work(
        arguments[0],
        (engine, caller, isOpen) ->
            sell(engine, cart, arguments[3] + "-" + caller + "-", pause, isOpen));
  }

  private static void sell(
      OrderingEngine engine,
      Checkout cart,
      String keyPrefix,
      Duration pause,
      BooleanSupplier isOpen) {
    for (int i = 0; isOpen.getAsBoolean(); i++) {
      LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(2 * pause.toNanos() + 1));
      String key = keyPrefix + i;
      Order order =
          WorkerProcess.retryOnStoreFailure(
              () -> engine.orders().checkout(cart, key).orElseThrow());
      System.out.println(key + " " + order.id() + " .");
    }
  }
}
