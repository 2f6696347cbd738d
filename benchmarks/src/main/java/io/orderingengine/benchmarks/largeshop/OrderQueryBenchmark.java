package io.orderingengine.benchmarks.largeshop;

import static io.orderingengine.benchmarks.largeshop.GeneratedShop.expect;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.user.UserId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Timeout;
import org.openjdk.jmh.annotations.Warmup;

/** Prints the latency of order queries and searches on a million orders. */
@Fork(1)
@BenchmarkMode(Mode.SingleShotTime)
@Warmup(iterations = 0)
@Measurement(iterations = 1)
@Timeout(time = 30, timeUnit = TimeUnit.MINUTES)
@State(Scope.Benchmark)
@SuppressWarnings("NullAway.Init") // JMH sets the parameters
public class OrderQueryBenchmark {
  /**
   * The script that generates the orders, one per second.
   *
   * <p>Every thousandth order is refunded and unshipped. The newest 5,000 orders are also
   * unshipped. 2% of the orders are cancelled, and 2% have expired.
   *
   * <p>Coupon 1 is used by 100,000 evenly spread orders, coupon 2 by 20,000 early orders, and
   * coupon 3 by 65 orders. Coupon 4 is used by 20,000 orders from before schema version 6.
   *
   * <p>Option 1 is in a third of the orders, and 1,000 other options share the rest.
   */
  private static final String ROWS =
      """
      CREATE TABLE plan AS SELECT n + 1 AS id, n, $time AS placed,
        CASE WHEN MOD(n, 10) = 3 THEN 1 WHEN MOD(n, 10) = 4 AND n < 200000 THEN 2 WHEN MOD(n, 15500) = 5 THEN 3
          WHEN MOD(n, 10) = 6 AND n < 200000 THEN 4 ELSE 0 END AS coupon,
        CASE WHEN MOD(n, 25) = 7 THEN 'CANCELLED' WHEN MOD(n, 1000) = 1 THEN 'REFUNDED' WHEN n >= 999000 AND MOD(n, 2) = 0 THEN 'PLACED'
          WHEN n >= 995000 THEN 'PAID' ELSE 'SHIPPED' END AS state FROM numbers;
      INSERT INTO ordering_user (id, name, email, created_at, modified_at)
      SELECT id, CASE n WHEN 7 THEN 'José García' WHEN 8 THEN 'Pat O''Neil' ELSE 'Ada Lovelace' END, CONCAT('customer', id, '@example.com'), placed, placed FROM plan WHERE n < 100003;
      INSERT INTO ordering_product (id, brand, name, created_at, modified_at) SELECT id, 'Acme', 'Mug', placed, placed FROM plan WHERE n = 0;
      INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at)
      SELECT id, 1, 'red', 1000, 10, TRUE, placed, placed FROM plan WHERE n < 1001;
      INSERT INTO ordering_coupon (id, discount_price, quantity, opening_quantity, validity_micros, created_at, modified_at)
      SELECT id, 0, 0, 100000, 1, placed, placed FROM plan WHERE n < 4;
      INSERT INTO ordering_issued_coupon (id, user_id, coupon_id, status, used_at, expired_at, created_at)
      SELECT id, 1 + MOD(n, 100003), coupon, 'USED', placed, placed, placed FROM plan WHERE coupon > 0;
      INSERT INTO ordering_order (id, user_id, issued_coupon_id, coupon_id, order_date, status, is_expired, shipped_at, expires_at,
        total_amount, discount_amount, payment_amount, version, created_at, modified_at, external_id)
      SELECT id, 1 + MOD(n, 100003), CASE WHEN coupon > 0 THEN id END, NULLIF(coupon, 4), placed,
        CASE WHEN state IN ('PLACED', 'CANCELLED') THEN state ELSE 'PAID' END, MOD(n, 50) = 7,
        CASE WHEN state = 'SHIPPED' THEN placed END, placed, 1000, 0, 1000, 2, placed, placed, CONCAT('WEB-', id) FROM plan;
      INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, created_at, modified_at)
      SELECT id, id, CASE WHEN MOD(n, 3) = 0 THEN 1 ELSE 2 + MOD(n, 1000) END, 1000, 1, 0, CASE WHEN state = 'REFUNDED' THEN 1 ELSE 0 END, placed, placed FROM plan;
      INSERT INTO ordering_payment (id, order_id, status, amount, created_at, modified_at)
      SELECT id, id, CASE state WHEN 'PLACED' THEN 'PENDING' WHEN 'SHIPPED' THEN 'PAID' ELSE state END, 1000, placed, placed FROM plan;
      """;

  /** Gives each shipped order a tracking number. A tenth of the orders share one. */
  private static final String SHIPMENTS =
      """
      INSERT INTO ordering_shipment_item (id, shipment_id, order_id, order_item_id, product_detail_id, quantity, reference, created_at)
      SELECT id, id, id, id, CASE WHEN MOD(n, 3) = 0 THEN 1 ELSE 2 + MOD(n, 1000) END, 1,
        CASE WHEN MOD(n, 10) = 9 THEN 'PICKUP' ELSE CONCAT('1Z999AA', id) END, placed FROM plan WHERE state = 'SHIPPED'
      """;

  private static final int ORDERS = 1_000_000;

  /** The time at which the last order was shipped. */
  private static final Instant END = Instant.parse("2026-03-01T00:00:00Z").plusSeconds(995_000);

  private static final QueryTimer TIMER = new QueryTimer(12, 9);

  @Param({"postgresql", "mysql"})
  public String store;

  @Benchmark
  public void queries() throws IOException, SQLException {
    GeneratedShop shop = filled();
    try (OrderingEngine engine = shop.engineAt(END)) {
      measureShipping(engine);
      measureCoupons("before the update: ", engine.orders());
      shop.fill(documentedUpdate());
      measureCoupons("", engine.orders());
      measure(engine);
    }
  }

  @Benchmark
  public void searches() throws IOException, SQLException {
    GeneratedShop shop = filled();
    shop.fill(SHIPMENTS);
    try (OrderingEngine engine = shop.engineAt(END)) {
      measureSearches(engine);
    }
  }

  private GeneratedShop filled() throws IOException, SQLException {
    GeneratedShop shop = GeneratedShop.open(store, ORDERS);
    shop.fill(ROWS.replace("$time", shop.time(LocalDate.of(2026, 3, 1), 1)));
    System.out.printf("%nmedian and longest of %s runs, in ms%n", TIMER.runs());
    return shop;
  }

  /** Returns the statement from UPGRADING.md that backfills {@code coupon_id} in older orders. */
  private static String documentedUpdate() throws IOException {
    String page = Files.readString(Path.of("UPGRADING.md"));
    int start = page.indexOf("UPDATE ordering_order SET coupon_id");
    return page.substring(start, page.indexOf("```", start));
  }

  /**
   * Measures shipping queries and {@code setStockOnHand}. Each stock count is dated a microsecond
   * after the previous one, because the engine would ignore an outdated count.
   */
  private static void measureShipping(OrderingEngine engine) {
    ProductOptionId frequent = ProductOptionId.of(1);
    pages("to ship", engine.orders(), OrderQuery.all().inState(OrderState.AWAITING_SHIPMENT));
    TIMER.time("stock level", () -> engine.catalog().stockLevel(frequent).orElseThrow());
    var counts = new AtomicLong();
    for (Duration age : List.of(Duration.ofDays(1), Duration.ofHours(1), Duration.ofMinutes(10))) {
      TIMER.time(
          "count from " + age + " ago",
          () -> {
            Instant countedAt = END.minus(age).plusNanos(1_000 * counts.incrementAndGet());
            return engine
                .catalog()
                .setStockOnHand(frequent, 100_000 + counts.get(), countedAt)
                .orElseThrow();
          });
    }
    TIMER.time(
        "count without a time",
        () ->
            engine
                .catalog()
                .setStockOnHand(frequent, 100_000 + counts.incrementAndGet())
                .orElseThrow());
  }

  private static void measureSearches(OrderingEngine engine) {
    Orders orders = engine.orders();
    search("external id web-1001", 1, () -> orders.searchByExternalId("web-1001"));
    search("unknown external id", 0, () -> orders.searchByExternalId("web-1001x"));
    search("tracking number", 1, () -> orders.searchByShipmentReference("1z999aa1001", 20));
    search("shared tracking number", 20, () -> orders.searchByShipmentReference("pickup", 20));
    search("unknown tracking number", 0, () -> orders.searchByShipmentReference("nothing", 20));
    search("name without accents", 1, () -> engine.users().search("Jose Garcia", 20));
    search("name with a curly apostrophe", 1, () -> engine.users().search("O’Neil", 20));
  }

  private static void search(String name, int expected, Supplier<List<?>> query) {
    expect(expected, query.get().size());
    TIMER.time(name, () -> query.get().size());
  }

  private static void measureCoupons(String prefix, Orders orders) {
    for (int coupon = 1; coupon <= 4; coupon++) {
      pages(prefix + "coupon " + coupon, orders, OrderQuery.all().withCoupon(CouponId.of(coupon)));
    }
  }

  private static void measure(OrderingEngine engine) {
    Orders orders = engine.orders();
    OrderQuery all = OrderQuery.all();
    OrderQuery toShip = all.inState(OrderState.AWAITING_SHIPMENT);
    pages("all", orders, all);
    for (OrderState state : OrderState.values()) {
      pages(state.name(), orders, all.inState(state));
    }
    pages("coupon 1, to ship", orders, toShip.withCoupon(CouponId.of(1)));
    pages("coupon 2, shipped", orders, all.withCoupon(CouponId.of(2)).inState(OrderState.SHIPPED));
    pages("frequent option", orders, all.withOption(ProductOptionId.of(1)));
    pages("rare option", orders, all.withOption(ProductOptionId.of(500)));
    pages("frequent option, to ship", orders, toShip.withOption(ProductOptionId.of(1)));
    pages("user", orders, all.ofUser(UserId.of(77)));
    Instant day = Instant.parse("2026-03-05T00:00:00Z");
    pages("one day", orders, all.placedSince(day).placedBefore(day.plusSeconds(86_400)));
    TIMER.pages("holders of coupon 1", page -> engine.coupons().holders(CouponId.of(1), page));
    TIMER.time("count to ship, up to 1,000", () -> orders.count(toShip, 1_000));

    expect(65, orders.count(all.withCoupon(CouponId.of(3)), 1_000));
    expect(4, orders.count(toShip, 10_000) / 1_000);
  }

  private static void pages(String name, Orders orders, OrderQuery query) {
    TIMER.pages(name, page -> orders.page(query, page));
  }
}
