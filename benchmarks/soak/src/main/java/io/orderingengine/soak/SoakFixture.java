package io.orderingengine.soak;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The soak fixture: one user with a large balance, one product, and an in-memory log of the results
 * that callers received. The log is compared with the database after a run.
 */
final class SoakFixture {
  private static final int PAGE = 10_000;
  private static final int CONNECTIONS = 20;

  private final UserId customer;
  private final ProductOptionId mug;
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
  private final Set<String> denied = ConcurrentHashMap.newKeySet();
  private final AtomicLong acknowledgedCount = new AtomicLong();

  private SoakFixture(UserId customer, ProductOptionId mug) {
    this.customer = customer;
    this.mug = mug;
  }

  /** Migrates the schema, deletes all existing rows, and creates the fixture. */
  static SoakFixture open(HikariDataSource pool) {
    Schema schema = Schema.in(pool);
    schema.migrate();
    schema.deleteAllRows();
    return open(JdbiStore.of(pool).build());
  }

  static SoakFixture open(OrderingStore store) {
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      NewUser rich = NewUser.named("Ada").openingBalance(Money.of(Long.MAX_VALUE / 4));
      UserId customer = engine.users().register(rich).orElseThrow().id();
      NewProduct mug = NewProduct.named("Mug", Money.of(1), 1_000_000_000);
      return new SoakFixture(
          customer, engine.catalog().add(mug).orElseThrow().options().get(0).id());
    }
  }

  /**
   * Returns a connection pool that can start while the server is down, and reconnects after a
   * restart.
   */
  static HikariDataSource pool(String url) {
    return pool(url, failure -> {});
  }

  /** Returns a pool that reports each failure of a borrowed connection. */
  static HikariDataSource pool(String url, Consumer<SQLException> failures) {
    var config = new HikariConfig();
    config.setExceptionOverride(
        new SQLExceptionOverride() {
          @java.lang.Override
          public SQLExceptionOverride.Override adjudicate(SQLException failure) {
            failures.accept(failure);
            return SQLExceptionOverride.Override.CONTINUE_EVICT;
          }
        });
    config.setJdbcUrl(url);
    config.setMaximumPoolSize(CONNECTIONS);
    config.setMinimumIdle(1);
    config.setConnectionTimeout(Duration.ofSeconds(5).toMillis());
    config.setInitializationFailTimeout(-1);
    // Without an explicit isolation level, the pool reads the default level from its first
    // connection. The pool becomes unusable if that connection breaks.
    config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
    return new HikariDataSource(config);
  }

  UserId customer() {
    return customer;
  }

  ProductOptionId mug() {
    return mug;
  }

  /** Records that the checkout with this idempotency key returned this order id. */
  void acknowledge(String key, long order) {
    acknowledged.put(key, order);
    acknowledgedCount.incrementAndGet();
  }

  /** Records that the checkout with this idempotency key definitely failed and was not retried. */
  void deny(String key) {
    denied.add(key);
  }

  /** Returns the number of acknowledged orders. */
  long acknowledgedCount() {
    return acknowledgedCount.get();
  }

  /** Compares the recorded checkout results with the stored rows, and runs the audit. */
  SoakResult compare(OrderingStore store) {
    Map<String, Long> written = new HashMap<>();
    store
        .queries()
        .keys(Instant.EPOCH, Instant.now().plus(Duration.ofDays(1)), Integer.MAX_VALUE)
        .forEach(key -> written.put(key.idempotencyKey(), key.resultId()));
    Set<Long> orders = orders(store);
    long lost =
        acknowledged.entrySet().stream()
            .filter(
                order ->
                    !order.getValue().equals(written.get(order.getKey()))
                        || !orders.contains(order.getValue()))
            .count();
    long wronglyDenied = denied.stream().filter(written::containsKey).count();
    long doubled =
        orders.size() - orders.stream().filter(new HashSet<>(written.values())::contains).count();
    AuditReport audit;
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      audit = engine.audit();
    }
    return new SoakResult(
        lost + doubled + wronglyDenied == 0 && audit.isClean(),
        "%,d orders acknowledged, %d lost, %d doubled%s, %s"
            .formatted(
                acknowledged.size(),
                lost,
                doubled,
                denied.isEmpty()
                    ? ""
                    : ", %d of %,d denied were written".formatted(wronglyDenied, denied.size()),
                audit.isClean() ? "the books add up" : audit.drifts()));
  }

  private static Set<Long> orders(OrderingStore store) {
    Set<Long> all = new HashSet<>();
    List<OrderRow> page = store.queries().chunk(Table.ORDERS, 0, PAGE);
    while (!page.isEmpty()) {
      page.forEach(order -> all.add(order.id()));
      page = store.queries().chunk(Table.ORDERS, page.get(page.size() - 1).id(), PAGE);
    }
    return all;
  }
}
