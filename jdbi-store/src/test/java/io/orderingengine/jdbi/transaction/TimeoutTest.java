package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.PostgreSqlFaultProxy.Fate;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.ProxiedShopFixture;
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

/** Every wait ends with a timeout, and nothing is written. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("everything")
class TimeoutTest {
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final Duration LONG = Duration.ofSeconds(60);

  /** Of a command, which is tried again until then. */
  private static final Duration PATIENCE = Duration.ofSeconds(4);

  private static final Duration BOUND = Duration.ofSeconds(45);

  private static ProxiedShopFixture wired(UnaryOperator<JdbiStoreBuilder> settings) {
    return new ProxiedShopFixture(PostgreSqlServer.NEWEST, PATIENCE, settings);
  }

  private static void assertEndsAfterShort(
      Class<? extends Exception> failure, ThrowingCallable call) {
    long begin = System.nanoTime();
    assertThatThrownBy(call).isInstanceOf(failure);
    assertThat(Duration.ofNanos(System.nanoTime() - begin))
        .as("time")
        .isBetween(SHORT.minusMillis(10), BOUND);
  }

  /** Runs work while another transaction has locked all rows of a table. */
  static void whileHeld(DataSource database, String table, Runnable work) throws SQLException {
    afterwards(database, "SELECT * FROM " + table + " FOR UPDATE", work);
  }

  /** Another connection has run a statement in a transaction that is still open. */
  private static void afterwards(DataSource database, String sql, Runnable work)
      throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute(sql);
      work.run();
      connection.rollback();
    }
  }

  private static void assertTimesOutAfter(ProxiedShopFixture wired, String sql)
      throws SQLException {
    afterwards(
        wired.server.dataSource(),
        sql.formatted(wired.prefix + "product_details"),
        () -> assertEndsAfterShort(StoreTimeoutException.class, wired.shop.forgetful()::buy));
    wired.assertSold(0);
    wired.shop.assertSells();
  }

  @Test
  void aHeldRowOnPostgreSql() throws SQLException {
    try (ProxiedShopFixture wired =
        wired(settings -> settings.lockTimeout(SHORT).answerTimeout(LONG))) {
      assertTimesOutAfter(wired, "SELECT * FROM %s FOR UPDATE");
    }
  }

  private static void assertTimesOutAfter(
      DataSource database, String sql, UnaryOperator<JdbiStoreBuilder> settings)
      throws SQLException {
    Schema.in(database).createIfMissing();
    OrderingStore store = settings.apply(JdbiStore.of(database)).build();
    try (MugShopFixture shop = new MugShopFixture(store, PATIENCE)) {
      afterwards(
          database,
          sql.formatted("ordering_product_details"),
          () -> assertEndsAfterShort(StoreTimeoutException.class, shop.forgetful()::buy));
      shop.assertSold(store, 0);
      shop.assertSells();
    }
  }

  @Test
  void aHeldRowOnH2() throws SQLException {
    // H2's own lock timeout is not in the way.
    DataSource database =
        H2Databases.dataSource("mem:held;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=" + LONG.toMillis());
    assertTimesOutAfter(
        database, "SELECT * FROM %s FOR UPDATE", settings -> settings.lockTimeout(SHORT));
  }

  /** It waits for a whole second. */
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void aHeldRow(DatabaseKind kind) throws SQLException {
    assertTimesOutAfter(
        kind.newDatabase(),
        "SELECT * FROM %s FOR UPDATE",
        settings -> settings.lockTimeout(SHORT).answerTimeout(LONG));
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void aLongRead(DatabaseKind kind) throws SQLException {
    assertTimesOutAfter(
        kind.newDatabase(),
        "LOCK TABLES %s WRITE",
        settings -> settings.lockTimeout(LONG).answerTimeout(SHORT));
  }

  /** A new process looks at all tables before it gives out ids. */
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void aLongReadBeforeTheFirstIds(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    Schema.in(database).createIfMissing();
    JdbiStoreBuilder settings = JdbiStore.of(database).answerTimeout(Duration.ofSeconds(1));
    try (MugShopFixture shop = new MugShopFixture(settings.build(), PATIENCE);
        MugShopFixture anew = shop.startedAnew(settings.build())) {
      afterwards(
          database,
          "LOCK TABLES ordering_coupon WRITE",
          () -> assertEndsAfterShort(StoreTimeoutException.class, anew::buy));
      anew.assertSells();
    }
  }

  @Test
  void aLongRead() throws SQLException {
    try (ProxiedShopFixture wired =
        wired(settings -> settings.lockTimeout(PATIENCE).answerTimeout(SHORT))) {
      assertTimesOutAfter(wired, "LOCK TABLE %s");
    }
  }

  /** Its locks go with it: the command is run again on another connection. */
  @Test
  void aSilentConnection() {
    try (ProxiedShopFixture wired =
        wired(settings -> settings.lockTimeout(SHORT).answerTimeout(SHORT))) {
      wired.wire.next(
          message -> message.fromServer() && message.body().startsWith("SELECT"), Fate.HOLD);
      wired.shop.assertSells();
      wired.assertSold(1);
    }
  }

  /** Takes some seconds: the pool's new connections get no answer either. */
  @Test
  void aSilentServer() {
    try (ProxiedShopFixture wired =
        wired(settings -> settings.lockTimeout(SHORT).answerTimeout(SHORT))) {
      wired.wire.obey(message -> message.fromServer() ? Fate.HOLD : Fate.PASS);
      assertEndsAfterShort(StoreException.class, wired.shop.forgetful()::buy);
      wired.assertSold(0);
    }
  }
}
