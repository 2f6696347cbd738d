package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.ProxiedShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.network.PostgreSqlFaultProxy.Action;
import io.orderingengine.spi.OrderingStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests that every kind of wait ends with a timeout, and that a timed-out command writes nothing.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("everything")
class TimeoutTest {
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(300);
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(60);

  /** The command timeout. The engine retries a command until this time has passed. */
  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(4);

  private static final Duration MAX_DURATION = Duration.ofSeconds(45);

  private static ProxiedShopFixture proxied(UnaryOperator<JdbiStoreBuilder> settings) {
    return new ProxiedShopFixture(PostgreSqlServer.NEWEST, COMMAND_TIMEOUT, settings);
  }

  private static void assertFailsAfterTimeout(
      Class<? extends Exception> failure, ThrowingCallable call) {
    long begin = System.nanoTime();
    assertThatThrownBy(call).isInstanceOf(failure);
    assertThat(Duration.ofNanos(System.nanoTime() - begin))
        .as("time")
        .isBetween(SHORT_TIMEOUT.minusMillis(10), MAX_DURATION);
  }

  /** Runs work while another transaction has locked all rows of a table. */
  static void whileRowsAreLocked(DataSource database, String table, Runnable work)
      throws SQLException {
    whileTransactionIsOpen(database, "SELECT * FROM " + table + " FOR UPDATE", work);
  }

  /**
   * Runs work while another connection keeps a transaction open in which it has executed {@code
   * sql}.
   */
  private static void whileTransactionIsOpen(DataSource database, String sql, Runnable work)
      throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute(sql);
      work.run();
      connection.rollback();
    }
  }

  private static void assertTimesOutAfter(ProxiedShopFixture proxied, String sql)
      throws SQLException {
    whileTransactionIsOpen(
        proxied.server.dataSource(),
        sql.formatted(proxied.prefix + "product_details"),
        () ->
            assertFailsAfterTimeout(
                StoreTimeoutException.class, proxied.shop.withEmptyRowCache()::buy));
    proxied.assertSold(0);
    proxied.shop.assertSells();
  }

  @Test
  void lockWaitTimesOutOnPostgreSql() throws SQLException {
    try (ProxiedShopFixture proxied =
        proxied(settings -> settings.lockTimeout(SHORT_TIMEOUT).answerTimeout(LONG_TIMEOUT))) {
      assertTimesOutAfter(proxied, "SELECT * FROM %s FOR UPDATE");
    }
  }

  private static void assertTimesOutAfter(
      DataSource database, String sql, UnaryOperator<JdbiStoreBuilder> settings)
      throws SQLException {
    TestDatabase.createTables(database);
    OrderingStore store = settings.apply(JdbiStore.of(database)).build();
    try (MugShopFixture shop = new MugShopFixture(store, COMMAND_TIMEOUT)) {
      whileTransactionIsOpen(
          database,
          sql.formatted("ordering_product_details"),
          () ->
              assertFailsAfterTimeout(StoreTimeoutException.class, shop.withEmptyRowCache()::buy));
      shop.assertSold(store, 0);
      shop.assertSells();
    }
  }

  @Test
  void lockWaitTimesOutOnH2() throws SQLException {
    // H2's own lock timeout is long, so that only the store's timeout can end the wait.
    DataSource database =
        H2Databases.dataSource(
            "mem:held;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=" + LONG_TIMEOUT.toMillis());
    assertTimesOutAfter(
        database, "SELECT * FROM %s FOR UPDATE", settings -> settings.lockTimeout(SHORT_TIMEOUT));
  }

  /** InnoDB waits a whole second, because its lock timeout is in seconds. */
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void lockWaitTimesOutOnInnoDb(DatabaseKind kind) throws SQLException {
    assertTimesOutAfter(
        kind.newDatabase(),
        "SELECT * FROM %s FOR UPDATE",
        settings -> settings.lockTimeout(SHORT_TIMEOUT).answerTimeout(LONG_TIMEOUT));
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void blockedReadTimesOutOnInnoDb(DatabaseKind kind) throws SQLException {
    assertTimesOutAfter(
        kind.newDatabase(),
        "LOCK TABLES %s WRITE",
        settings -> settings.lockTimeout(LONG_TIMEOUT).answerTimeout(SHORT_TIMEOUT));
  }

  /**
   * A new store reads every table before it allocates its first ids, so any locked table blocks the
   * allocation.
   */
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void firstIdReservationTimesOutIfTableIsLocked(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    JdbiStoreBuilder settings = JdbiStore.of(database).answerTimeout(LONG_TIMEOUT);
    try (MugShopFixture shop = new MugShopFixture(settings.build(), COMMAND_TIMEOUT);
        MugShopFixture restarted = shop.restartedWith(settings.build())) {
      whileTransactionIsOpen(
          database,
          "LOCK TABLES ordering_coupon WRITE",
          () -> assertFailsAfterTimeout(StoreTimeoutException.class, restarted::buy));
      restarted.assertSells();
    }
  }

  @Test
  void blockedReadTimesOutOnPostgreSql() throws SQLException {
    try (ProxiedShopFixture proxied =
        proxied(settings -> settings.lockTimeout(COMMAND_TIMEOUT).answerTimeout(SHORT_TIMEOUT))) {
      assertTimesOutAfter(proxied, "LOCK TABLE %s");
    }
  }

  /**
   * The store abandons the unresponsive connection, and the server releases that connection's
   * locks. The command then runs again on another connection.
   */
  @Test
  void commandIsRetriedIfConnectionStopsResponding() {
    try (ProxiedShopFixture proxied =
        proxied(settings -> settings.lockTimeout(SHORT_TIMEOUT).answerTimeout(SHORT_TIMEOUT))) {
      proxied.proxy.next(
          message -> message.fromServer() && message.body().startsWith("SELECT"), Action.DISCARD);
      proxied.shop.assertSells();
      proxied.assertSold(1);
    }
  }

  /**
   * This test takes several seconds, because the server also does not respond when the pool opens
   * new connections.
   */
  @Test
  void commandFailsIfServerStopsResponding() {
    try (ProxiedShopFixture proxied =
        proxied(settings -> settings.lockTimeout(SHORT_TIMEOUT).answerTimeout(SHORT_TIMEOUT))) {
      proxied.proxy.setRule(message -> message.fromServer() ? Action.DISCARD : Action.PASS);
      assertFailsAfterTimeout(StoreException.class, proxied.shop.withEmptyRowCache()::buy);
      proxied.assertSold(0);
    }
  }
}
