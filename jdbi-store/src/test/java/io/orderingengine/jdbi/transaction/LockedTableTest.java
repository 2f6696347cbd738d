package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;

/**
 * Tests the engine while another session locks a whole table, as an ALTER TABLE does when it waits
 * for a forgotten transaction.
 */
@Tag("everything")
class LockedTableTest {
  /**
   * The command timeout. It is long because the test's top-up may wait twice for a blocked
   * checkout, and each lock wait on InnoDB takes at least a second.
   */
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(8);

  private static final Duration MAX_DURATION = Duration.ofSeconds(40);
  private static final int QUERIES = 4;

  private static void whileLocked(
      TestDatabase database, DatabaseKind kind, String name, Runnable work) throws SQLException {
    String table = database.prefix() + name;
    boolean postgreSql = kind == DatabaseKind.POSTGRESQL;
    try (Connection connection = database.unpooled().getConnection();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute(postgreSql ? "LOCK TABLE " + table : "LOCK TABLES " + table + " WRITE");
      work.run();
      statement.execute(postgreSql ? "ROLLBACK" : "UNLOCK TABLES");
    }
  }

  @OnEachDatabase(
      value = {DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL},
      soakOnly = DatabaseKind.MARIADB)
  void lockedTableDoesNotBlockUnrelatedCommands(DatabaseKind kind) throws SQLException {
    try (TestDatabase database = kind.take();
        OrderingStore store =
            JdbiStore.of(database.dataSource()).tablePrefix(database.prefix()).build();
        MugShopFixture shop = new MugShopFixture(store, COMMAND_TIMEOUT)) {
      whileLocked(
          database,
          kind,
          "order_item",
          () -> {
            long begin = System.nanoTime();
            CompletableFuture<?> order = CompletableFuture.runAsync(shop::buy);
            assertThat(shop.engine.balances().topUp(shop.user, Money.of(1)).isAccepted())
                .as("a top-up, which needs no order item")
                .isTrue();
            assertThatThrownBy(order::join).hasCauseInstanceOf(StoreTimeoutException.class);
            assertThat(Duration.ofNanos(System.nanoTime() - begin))
                .as("time")
                .isLessThan(MAX_DURATION);
          });
      shop.assertSells();
    }
  }

  /**
   * Uses new tables, so that no late read of an earlier test waits for the lock. The long lock
   * timeout extends the network timeout, within which a driver must connect to cancel a query.
   */
  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void timedOutQueriesDoNotKeepRunningOnServer(DatabaseKind kind) throws SQLException {
    try (var newTables = new TestDatabase.Supply(kind.dataSource());
        TestDatabase database = newTables.take();
        OrderingStore store =
            JdbiStore.of(database.dataSource())
                .tablePrefix(database.prefix())
                .answerTimeout(Duration.ofSeconds(1))
                .lockTimeout(MAX_DURATION)
                .build();
        MugShopFixture shop = new MugShopFixture(store, Duration.ofSeconds(3))) {
      whileLocked(
          database,
          kind,
          "product",
          () -> {
            for (int i = 0; i < QUERIES; i++) {
              assertThatThrownBy(() -> shop.engine.catalog().find(ProductId.of(1)))
                  .isInstanceOf(StoreTimeoutException.class);
            }
            assertThat(waitingQueries(database, kind)).as("queries left in the server").isEmpty();
          });
    }
  }

  /** A card order's lookup reads several tables in one request, under the short lock timeout. */
  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  void lookupWaitsForALockedTable(DatabaseKind kind) throws SQLException {
    var lookups = new AtomicInteger();
    try (TestDatabase database = kind.take();
        OrderingStore store =
            JdbiStore.of(database.dataSource()).tablePrefix(database.prefix()).build();
        MugShopFixture shop = new MugShopFixture(countingAttempts(store, lookups), MAX_DURATION)) {
      OrderId order =
          shop.engine.orders().place(Checkout.by(shop.user).item(shop.mug, 1)).orElseThrow().id();
      shop.engine
          .payments()
          .record(order, PaymentEvent.received("pi_1", Money.of(1)))
          .orElseThrow();
      var cancellation = new FutureTask<>(() -> shop.engine.orders().cancel(order).orElseThrow());
      lookups.set(0);

      whileLocked(
          database,
          kind,
          "order_item",
          () -> {
            new Thread(cancellation).start();
            Waits.await("the first lookup has timed out")
                .until(() -> lookups.get() > 1 || cancellation.isDone());
          });

      assertThat(cancellation).succeedsWithin(MAX_DURATION);
    }
  }

  private static OrderingStore countingAttempts(OrderingStore store, AtomicInteger attempts) {
    return new ForwardingStore(store) {
      @Override
      public <R> R asCommand(Duration timeout, Supplier<R> calls) {
        attempts.incrementAndGet();
        return super.asCommand(timeout, calls);
      }
    };
  }

  /**
   * The store's check for locked rows must time out early. If one check waited for the table lock,
   * it would block all other checks until the lock timeout.
   */
  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void searchForLockedRowsDoesNotWaitForTableLock(DatabaseKind kind) throws SQLException {
    try (TestDatabase database = kind.take();
        OrderingStore store =
            JdbiStore.of(database.dataSource())
                .tablePrefix(database.prefix())
                .lockTimeout(MAX_DURATION)
                .build();
        MugShopFixture shop = new MugShopFixture(store)) {
      RowKeys mug = RowKeys.builder().row(Table.PRODUCT_OPTIONS, shop.mug.value()).build();
      whileLocked(
          database,
          kind,
          "product_details",
          () -> {
            long begin = System.nanoTime();
            assertThatThrownBy(() -> store.held(mug)).isInstanceOf(StoreTimeoutException.class);
            assertThat(Duration.ofNanos(System.nanoTime() - begin))
                .as("time")
                .isLessThan(MAX_DURATION.dividedBy(2));
          });
    }
  }

  /** Selects by state, because a server may list a query for a moment after its response. */
  private static List<String> waitingQueries(TestDatabase database, DatabaseKind kind) {
    String sql =
        kind == DatabaseKind.POSTGRESQL
            ? "SELECT query FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND query LIKE ?"
            : "SELECT info FROM information_schema.processlist WHERE state LIKE 'Waiting for table%' AND info LIKE ?";
    String ours = "%" + database.prefix() + "product AS%";
    return Jdbi.create(database.unpooled())
        .withHandle(handle -> handle.select(sql, ours).mapTo(String.class).list());
  }
}
