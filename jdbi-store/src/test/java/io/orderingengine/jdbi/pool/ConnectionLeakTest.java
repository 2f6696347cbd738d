package io.orderingengine.jdbi.pool;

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
import io.orderingengine.jdbi.fixture.Polling;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.ProxiedShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.spi.OrderingStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** However a call ends, its connection returns to the pool, either usable or to be replaced. */
@Tag("everything")
class ConnectionLeakTest {
  private static final int KEPT = 2;

  private final ProxiedShopFixture wired =
      new ProxiedShopFixture(PostgreSqlServer.NEWEST, Duration.ofSeconds(5), settings -> settings);

  @AfterEach
  void close() {
    wired.close();
  }

  private void assertFails(Class<? extends Throwable> failure, ThrowingCallable call)
      throws Exception {
    assertFails(wired.pool, failure, call);
  }

  private static void assertFails(
      HikariDataSource pool, Class<? extends Throwable> failure, ThrowingCallable call)
      throws Exception {
    for (int i = 0; i <= KEPT; i++) {
      assertThatThrownBy(call).isInstanceOf(failure);
    }
    Polling.until(
        "only those are out that the engine keeps",
        () -> pool.getHikariPoolMXBean().getActiveConnections() == KEPT);
  }

  private void assertStillSells() {
    wired.shop.assertSells();
    wired.assertSold(1);
  }

  @Test
  void afterAStatementThatFails() throws Exception {
    wired.sql("ALTER TABLE ${prefix}payment ADD CONSTRAINT host CHECK (amount < 0) NOT VALID");
    assertFails(DatabaseException.class, wired.shop::buy);
    wired.sql("ALTER TABLE ${prefix}payment DROP CONSTRAINT host");
    assertStillSells();
  }

  /** The connection of a refused commit is rolled back and kept. */
  @Test
  void afterACommitThatTheHostRefuses() throws Exception {
    wired.sql(
        "CREATE FUNCTION ${prefix}refuse() RETURNS trigger LANGUAGE plpgsql AS"
            + " $$ BEGIN RAISE EXCEPTION 'refused'; END $$");
    wired.sql(
        "CREATE CONSTRAINT TRIGGER host AFTER INSERT ON ${prefix}order DEFERRABLE"
            + " INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION ${prefix}refuse()");
    assertFails(StoreException.class, wired.shop::buy);
    wired.sql("DROP TRIGGER host ON ${prefix}order");
    assertStillSells();
  }

  @Test
  void afterAMarkerThatCannotBeMade() throws Exception {
    JdbiStore fresh = wired.newStore();
    wired.sql("CREATE RULE host AS ON INSERT TO ${prefix}commit_marker DO INSTEAD NOTHING");
    assertFails(StoreException.class, () -> wired.shop.startedAnew(fresh).buy());
    wired.sql("DROP RULE host ON ${prefix}commit_marker");
    assertStillSells();
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_ONE_BY_ONE})
  void afterATriggerThatFails(DatabaseKind kind) throws Exception {
    DataSource database = kind.newDatabase();
    Schema.in(database).createIfMissing();
    try (HikariDataSource pool = TestDatabase.pool(database);
        MugShopFixture shop = new MugShopFixture(JdbiStore.of(pool).build());
        OrderingStore books = JdbiStore.of(database).build()) {
      for (String table : List.of("ordering_payment", "ordering_commit_marker")) {
        TestSql.execute(
            database,
            "CREATE TRIGGER host BEFORE INSERT ON "
                + table
                + " FOR EACH ROW SIGNAL SQLSTATE '45000'");
        JdbiStore fresh = JdbiStore.of(pool).build();
        try (MugShopFixture anew = shop.startedAnew(fresh)) {
          assertFails(pool, DatabaseException.class, anew::buy);
        }
        TestSql.execute(database, "DROP TRIGGER host");
      }
      shop.assertSells();
      shop.assertSold(books, 1);
    }
  }

  /** Agroal would lend lost connections again, because it does not test them. */
  @Test
  @Timeout(60)
  void afterTheServerHasClosedThem() throws Exception {
    String url = PostgreSqlServer.NEWEST.newUrl();
    DataSource server = DatabaseKind.at(url);
    Schema.in(server).createIfMissing();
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

  /** A commit counts even if its connection fails afterwards. */
  @Test
  void byACloseThatFails() {
    DataSource database = H2Databases.inMemory();
    Schema.in(database).createIfMissing();
    var failing = new AtomicBoolean();
    DataSource host =
        JdbcProxy.connections(
            database,
            (method, proceed) -> {
              Object result = proceed.call();
              if (method.equals("close") && failing.get()) {
                throw new SQLException("cannot be closed");
              }
              return result;
            });
    try (MugShopFixture shop = new MugShopFixture(JdbiStore.of(host).build());
        OrderingStore books = JdbiStore.of(database).build()) {
      failing.set(true);
      shop.assertSells();
      shop.assertSold(books, 1);
    }
  }
}
