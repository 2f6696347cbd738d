package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.transaction.TransactionIntegration;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.DatabaseException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.AgroalJtaPools;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.ProxiedShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.spi.OrderingStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a call returns its connection to the pool after every kind of failure. */
@Tag("everything")
class ConnectionLeakTest {
  private static final int RESERVE_SIZE = 2;

  private final ProxiedShopFixture proxied =
      new ProxiedShopFixture(PostgreSqlServer.NEWEST, Duration.ofSeconds(5), settings -> settings);

  @AfterEach
  void close() {
    proxied.close();
  }

  private void assertFails(Class<? extends Throwable> failure, ThrowingCallable call)
      throws Exception {
    assertFails(proxied.pool, failure, call);
  }

  private static void assertFails(
      HikariDataSource pool, Class<? extends Throwable> failure, ThrowingCallable call)
      throws Exception {
    for (int i = 0; i <= RESERVE_SIZE; i++) {
      assertThatThrownBy(call).isInstanceOf(failure);
    }
    Waits.await("only the reserved connections are borrowed")
        .until(() -> pool.getHikariPoolMXBean().getActiveConnections() == RESERVE_SIZE);
  }

  private void assertStillSells() {
    proxied.shop.assertSells();
    proxied.assertSold(1);
  }

  @Test
  void connectionIsNotLeakedIfStatementFails() throws Exception {
    proxied.sql("ALTER TABLE ${prefix}payment ADD CONSTRAINT host CHECK (amount < 0) NOT VALID");
    assertFails(DatabaseException.class, proxied.shop::buy);
    proxied.sql("ALTER TABLE ${prefix}payment DROP CONSTRAINT host");
    assertStillSells();
  }

  /**
   * A deferred trigger makes the COMMIT fail. The store rolls back and keeps using the connection.
   */
  @Test
  void connectionIsNotLeakedIfCommitFails() throws Exception {
    proxied.sql(
        "CREATE FUNCTION ${prefix}refuse() RETURNS trigger LANGUAGE plpgsql AS"
            + " $$ BEGIN RAISE EXCEPTION 'refused'; END $$");
    proxied.sql(
        "CREATE CONSTRAINT TRIGGER host AFTER INSERT ON ${prefix}order DEFERRABLE"
            + " INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION ${prefix}refuse()");
    assertFails(StoreException.class, proxied.shop::buy);
    proxied.sql("DROP TRIGGER host ON ${prefix}order");
    assertStillSells();
  }

  @Test
  void connectionIsNotLeakedIfInsertOfCommitMarkerFails() throws Exception {
    JdbiStore fresh = proxied.newStore();
    proxied.sql("CREATE RULE host AS ON INSERT TO ${prefix}commit_marker DO INSTEAD NOTHING");
    assertFails(StoreException.class, () -> proxied.shop.restartedWith(fresh).buy());
    proxied.sql("DROP RULE host ON ${prefix}commit_marker");
    assertStillSells();
  }

  @OnEachDatabase(
      value = {DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_PLAIN_URL},
      soakOnly = DatabaseKind.MYSQL)
  void connectionIsNotLeakedIfTriggerFails(DatabaseKind kind) throws Exception {
    DataSource database = kind.newDatabase();
    Schema.in(database).migrate();
    try (HikariDataSource pool = TestDatabase.pool(database);
        MugShopFixture shop = new MugShopFixture(JdbiStore.of(pool).build());
        OrderingStore verificationStore = JdbiStore.of(database).build()) {
      for (String table : List.of("ordering_payment", "ordering_commit_marker")) {
        TestSql.execute(
            database,
            "CREATE TRIGGER host BEFORE INSERT ON "
                + table
                + " FOR EACH ROW SIGNAL SQLSTATE '45000'");
        JdbiStore fresh = JdbiStore.of(pool).build();
        try (MugShopFixture restarted = shop.restartedWith(fresh)) {
          assertFails(pool, DatabaseException.class, restarted::buy);
        }
        TestSql.execute(database, "DROP TRIGGER host");
      }
      shop.assertSells();
      shop.assertSold(verificationStore, 1);
    }
  }

  /**
   * The store must discard broken connections itself, because Agroal does not validate them before
   * reuse.
   */
  @Test
  @Timeout(60)
  void terminatedConnectionsAreReplaced() throws Exception {
    String url = PostgreSqlServer.NEWEST.newUrl();
    DataSource server = DatabaseKind.at(url);
    Schema.in(server).migrate();
    try (AgroalDataSource pool = AgroalJtaPools.at(url, TransactionIntegration.none());
        MugShopFixture shop = new MugShopFixture(JdbiStore.of(pool).build())) {
      for (int i = 0; i < AgroalJtaPools.CONNECTIONS; i++) {
        TestSql.execute(
            server,
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                + " WHERE datname = current_database() AND pid <> pg_backend_pid()");
        shop.assertSells();
      }
    }
  }

  /**
   * MariaDB's driver keeps a connection's lock if its abort runs out of memory, and any other
   * thread would wait for it forever.
   */
  @Test
  void threadThatBrokeAConnectionClosesItDespiteAFullHeap() throws Exception {
    var failuresLeft = new AtomicInteger();
    var broke = new AtomicReference<Thread>();
    var closed = new AtomicReference<Thread>();
    JdbcProxy.Interceptor failing =
        (method, proceed) -> {
          boolean breaks =
              method.equals("prepareStatement")
                  && failuresLeft.get() > 0
                  && broke.compareAndSet(null, Thread.currentThread());
          boolean closes = method.equals("close") && broke.get() != null;
          if (breaks || (closes && failuresLeft.getAndDecrement() > 0)) {
            throw new OutOfMemoryError("planted");
          }
          closed.compareAndSet(null, closes ? Thread.currentThread() : null);
          return proceed.call();
        };
    try (HikariDataSource pool = TestDatabase.pool(proxied.server.dataSource());
        MugShopFixture shop =
            proxied.shop.restartedWith(
                JdbiStore.of(JdbcProxy.connections(pool, failing))
                    .sameForAllThreads(true)
                    .tablePrefix(proxied.prefix)
                    .build())) {
      failuresLeft.set(3);
      shop.assertSells();
      assertThat(closed.get()).isNotNull().isSameAs(broke.get());
    }
  }

  /** A commit counts as successful even if closing its connection fails. */
  @Test
  void checkoutSucceedsWhenClosingConnectionFails() {
    DataSource database = H2Databases.inMemory();
    Schema.in(database).migrate();
    var failing = new AtomicBoolean();
    DataSource failingOnClose =
        JdbcProxy.connections(
            database,
            (method, proceed) -> {
              Object result = proceed.call();
              if (method.equals("close") && failing.get()) {
                throw new SQLException("cannot be closed");
              }
              return result;
            });
    try (MugShopFixture shop =
            new MugShopFixture(JdbiStore.of(failingOnClose).sameForAllThreads(true).build());
        OrderingStore verificationStore = JdbiStore.of(database).build()) {
      failing.set(true);
      shop.assertSells();
      shop.assertSold(verificationStore, 1);
    }
  }
}
