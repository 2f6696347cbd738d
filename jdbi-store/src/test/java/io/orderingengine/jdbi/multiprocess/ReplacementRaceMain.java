package io.orderingengine.jdbi.multiprocess;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Clock;
import java.time.Duration;

/**
 * The second process of {@link ReplacementRacesTest}. It runs each input line as a command on an
 * order, and prints the result. Its clock is an hour ahead.
 */
final class ReplacementRaceMain {
  static final String READY = "ready";
  static final String ACCEPTED = "accepted";
  static final long POINTS = 200;
  static final long BY_CARD = 700;

  private ReplacementRaceMain() {}

  public static void main(String[] arguments) {
    try (HikariDataSource pool = TestDatabase.pool(DatabaseKind.at(arguments[0]));
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(JdbiStore.of(pool).tablePrefix(arguments[1]).build())
                .clock(Clock.offset(Clock.systemUTC(), Duration.ofHours(1)))
                .build()) {
      System.out.println(READY);
      new BufferedReader(new InputStreamReader(System.in, UTF_8))
          .lines()
          .forEach(line -> System.out.println(run(engine, line.split(" ", -1))));
    }
  }

  /** Returns a cart that only the order's own unit, code and points can serve. */
  static Checkout cart(long user, long mug, long code) {
    return Checkout.by(UserId.of(user))
        .item(ProductOptionId.of(mug), 1)
        .claimCoupon(CouponId.of(code))
        .fromBalance(Money.of(POINTS))
        .payWithin(Duration.ofDays(1));
  }

  static String result(Outcome<?> outcome) {
    return outcome.fold(accepted -> ACCEPTED, Rejection::code);
  }

  private static String run(OrderingEngine engine, String[] words) {
    OrderId order = OrderId.of(Long.parseLong(words[1]));
    Checkout cart =
        cart(Long.parseLong(words[2]), Long.parseLong(words[3]), Long.parseLong(words[4]));
    return switch (words[0]) {
      case "pay" ->
          result(
              engine
                  .payments()
                  .record(order, PaymentEvent.received("pi_" + order, Money.of(BY_CARD))));
      case "expire" ->
          "expired "
              + engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow().expiredOrders();
      case "replace" -> result(engine.orders().place(cart.replacing(order), "second-tab"));
      default -> throw new IllegalArgumentException(words[0]);
    };
  }
}
