package io.orderingengine.benchmarks.chores;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.DatabaseServer;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * An engine with events on empty tables, and a connection to them for plain SQL. Both stay open
 * until the JVM exits.
 */
record ChoreShop(OrderingEngine engine, Connection plain) {

  private static final int BUYERS = 128;

  /** Starts the server of a {@link StoreKind}, which is named in lower case. */
  static ChoreShop open(String store) throws IOException, SQLException {
    return open(store, Clock.systemUTC());
  }

  static ChoreShop open(String store, Clock clock) throws IOException, SQLException {
    var kind = StoreKind.valueOf(store.toUpperCase(Locale.ROOT).replace('-', '_'));
    String url = DatabaseServer.start(kind, BenchmarkSettings.read()).url();
    var batching = new Properties();
    batching.put(
        url.contains(":postgresql:") ? "reWriteBatchedInserts" : "rewriteBatchedStatements",
        "true");
    Connection plain = DriverManager.getConnection(url, batching);
    try (Statement statement = plain.createStatement()) {
      DatabaseServer.dropTables(statement);
    }
    plain.setAutoCommit(false);
    var config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setMaximumPoolSize(BenchmarkSettings.read().pool());
    var pool = new HikariDataSource(config);
    Schema.in(pool).migrate();
    return new ChoreShop(
        OrderingEngine.builder()
            .manualMaintenance()
            .events(true)
            .clock(clock)
            .store(JdbiStore.of(pool).build())
            .build(),
        plain);
  }

  void requireCleanAudit() {
    var report = engine.audit();
    if (!report.isClean()) {
      throw new IllegalStateException("the audit has found " + report.drifts());
    }
  }

  /** Calls a function for each number below {@code count}, on many threads. */
  static <T> List<T> inParallel(int count, IntFunction<T> work)
      throws InterruptedException, ExecutionException {
    List<Callable<T>> tasks =
        IntStream.range(0, count).<Callable<T>>mapToObj(i -> () -> work.apply(i)).toList();
    ExecutorService threads = Executors.newFixedThreadPool(BUYERS);
    try {
      List<T> results = new ArrayList<>();
      for (Future<T> result : threads.invokeAll(tasks)) {
        results.add(result.get());
      }
      return results;
    } finally {
      threads.shutdown();
    }
  }

  /** Adds products with one option each, and with more units than any benchmark sells. */
  List<ProductOptionId> addOptions(int count) {
    List<ProductOptionId> options = new ArrayList<>();
    engine.inBulk(
        IntStream.range(0, count).boxed().toList(),
        (bulk, i) ->
            bulk.addProduct(
                NewProduct.named("Mug " + i, Money.of(900 + 7 * i), 10_000_000),
                UUID.randomUUID().toString()),
        (i, outcome) -> options.add(outcome.orElseThrow().onlyOption().id()));
    return options;
  }

  UserId addCustomer(String name) {
    NewUser user = NewUser.named(name).openingBalance(Money.of(1L << 40));
    return engine.users().register(user).orElseThrow().id();
  }

  Order buyByCard(Checkout cart) {
    Order order = engine.orders().place(cart).orElseThrow();
    PaymentEvent payment = PaymentEvent.received("pi_" + order.id(), order.toPay());
    return engine.payments().record(order.id(), payment).orElseThrow();
  }

  /** Updates PostgreSQL's statistics, as its background work would. InnoDB does so at once. */
  void analyze() throws SQLException {
    if (plain.getMetaData().getURL().contains(":postgresql:")) {
      try (Statement statement = plain.createStatement()) {
        statement.execute("ANALYZE");
      }
      plain.commit();
    }
  }
}
