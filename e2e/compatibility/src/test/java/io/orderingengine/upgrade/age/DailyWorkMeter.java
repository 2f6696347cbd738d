package io.orderingengine.upgrade.age;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.report.Totals;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.upgrade.AnyRelease;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;

/**
 * Runs the daily work of an upgraded {@link AgedShop}, and counts the rows that the server reads.
 */
final class DailyWorkMeter implements AutoCloseable {
  private final AgedShop shop;
  private final HikariDataSource pool = new HikariDataSource();
  private final SettableClock clock = SettableClock.at(AgedShop.NOW);
  private final OrderingEngine engine;

  /** Opens the shop on one connection, and writes off all lost chargebacks except the newest. */
  DailyWorkMeter(AgedShop shop, DataSource database) {
    this.shop = shop;
    shop.stopAutovacuum(database);
    pool.setDataSource(database);
    pool.setMaximumPoolSize(1);
    if (shop.kind() != DatabaseKind.POSTGRESQL) { // a pushed condition hides the rows that it skips
      pool.setConnectionInitSql("SET optimizer_switch = 'index_condition_pushdown=off'");
    }
    engine =
        AnyRelease.builder()
            .store(JdbiStore.of(pool).reserveConnections(false).build())
            .clock(clock)
            .build();
    Page.stream(PageRequest.newestFirst(1_000), engine.reports()::reversedOrders)
        .skip(1)
        .toList()
        .forEach(order -> engine.payments().writeOff(order.id()).orElseThrow());
    shop.analyze(pool);
  }

  /** Returns the calls by name. Each returns the same answer whatever the shop's age. */
  Map<String, Supplier<?>> calls() {
    Map<String, Supplier<?>> calls = new LinkedHashMap<>();
    OrderQuery all = OrderQuery.all();
    calls.put("yesterday's totals", () -> totals(1));
    calls.put(
        "totals of a day long ago",
        () -> totals(shop.orders() / shop.ordersPerDay() / 2).orders() > 0);
    calls.put(
        "to ship",
        () -> page(all.inState(OrderState.AWAITING_SHIPMENT), PageRequest.oldestFirst(50)));
    calls.put("stock count", this::countStock);
    calls.put("open work", engine.reports()::openWork);
    calls.put(
        "refunded orders",
        () -> page(all.inState(OrderState.REFUNDED), PageRequest.newestFirst(50)));
    calls.put(
        "a slow seller's orders",
        () -> page(all.withOption(AgedShop.SLOW_SELLER), PageRequest.newestFirst(50)));
    return calls;
  }

  private Totals totals(int daysAgo) {
    LocalDate day = LocalDate.ofInstant(AgedShop.NOW, ZoneOffset.UTC).minusDays(daysAgo);
    return engine.reports().totals(day, day, ZoneOffset.UTC).total();
  }

  private List<Instant> page(OrderQuery query, PageRequest request) {
    return engine.orders().page(query, request).items().stream().map(Order::createdAt).toList();
  }

  private long countStock() {
    clock.advance(Duration.ofSeconds(1));
    return engine.catalog().setStockOnHand(AgedShop.BEST_SELLER, 1_000).orElseThrow().reserved();
  }

  long reserved(ProductOptionId option) {
    return engine.catalog().stockLevel(option).orElseThrow().reserved();
  }

  /**
   * Returns the most rows and index entries that the first or the twelfth call reads. PostgreSQL
   * may switch to a generic plan in between.
   */
  long rowsRead(Supplier<?> call) {
    long first = rowsOfOneCall(call);
    Stream.generate(call).limit(10).forEach(Objects::requireNonNull);
    return Math.max(first, rowsOfOneCall(call));
  }

  private long rowsOfOneCall(Supplier<?> call) {
    long before = counter();
    var unused = call.get();
    return counter() - before;
  }

  private long counter() {
    return Jdbi.create(pool)
        .withHandle(
            handle -> {
              if (shop.kind() != DatabaseKind.POSTGRESQL) {
                return handle
                    .select("SHOW SESSION STATUS LIKE 'Handler_read%'")
                    .map((row, context) -> row.getLong(2))
                    .reduce(0L, Long::sum);
              }
              handle.execute("SELECT pg_stat_force_next_flush()");
              return handle
                  .select(
                      "SELECT SUM(pg_stat_get_tuples_returned(oid)) FROM pg_class WHERE relnamespace = CAST(current_schema() AS regnamespace)")
                  .mapTo(long.class)
                  .one();
            });
  }

  @Override
  public void close() {
    engine.close();
    pool.close();
  }
}
