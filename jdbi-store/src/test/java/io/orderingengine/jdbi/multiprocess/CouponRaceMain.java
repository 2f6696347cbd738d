package io.orderingengine.jdbi.multiprocess;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;

/**
 * The second process of {@link CouponRacesTest}. It runs each input line as a command, and prints
 * whether the command took effect.
 */
final class CouponRaceMain {
  static final String READY = "ready";

  private CouponRaceMain() {}

  /**
   * Runs an engine whose clock is an hour ahead. This engine can therefore expire an order while
   * the parent process still considers the order open.
   */
  public static void main(String[] arguments) {
    try (HikariDataSource pool = TestDatabase.pool(DatabaseKind.at(arguments[0]));
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(JdbiStore.of(pool).tablePrefix(arguments[1]).build())
                .clock(Clock.offset(Clock.systemUTC(), Duration.ofHours(1)))
                .build()) {
      System.out.println(READY);
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .lines()
          .forEach(line -> System.out.println(run(engine, line.split(" ", -1))));
    }
  }

  private static boolean run(OrderingEngine engine, String[] words) {
    if (words[0].equals("expire")) {
      return engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow().expiredOrders() > 0;
    }
    OrderId order = OrderId.of(Long.parseLong(words[1]));
    long argument = Long.parseLong(words[2]);
    return words[0].equals("pay")
        ? engine
            .payments()
            .record(order, PaymentEvent.received("pi_" + words[1], Money.of(argument)))
            .isAccepted()
        : engine.orders().applyCoupon(order, IssuedCouponId.of(argument)).isAccepted();
  }
}
