package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.DatabaseException;
import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Tests a server that has become read-only, as after a failover, or because an operator has frozen
 * it.
 */
@Isolated("it changes a setting of the server")
@Tag("everything")
class ReadOnlyServerTest {
  /**
   * A read-only server cannot have committed, so the store fails without checking the commit
   * marker.
   */
  @Test
  @RequiresMySql
  void commandsFailButQueriesSucceed() {
    DataSource database = MySqlServer.newDatabase();
    Schema.in(database).migrate();
    try (MugShopFixture shop =
            new MugShopFixture(JdbiStore.of(database).build(), Duration.ofSeconds(5));
        OrderingStore verificationStore = JdbiStore.of(database).build()) {
      TestSql.execute(database, "SET GLOBAL super_read_only = ON");
      try {
        assertThatThrownBy(shop::buy).isInstanceOf(StoreUnavailableException.class);
        assertThat(shop.engine.catalog().findOption(shop.mug)).isPresent();
        try (var replica = shop.restartedWith(JdbiStore.of(database).build())) {
          assertThat(replica.store.isReadOnly()).isTrue();
          assertThat(replica.engine.catalog().findOption(shop.mug)).isPresent();
        }
      } finally {
        TestSql.execute(database, "SET GLOBAL super_read_only = OFF, GLOBAL read_only = OFF");
      }
      shop.assertSells();
      shop.assertSold(verificationStore, 1);
    }
  }

  @OnEachDatabase({
    DatabaseKind.POSTGRESQL,
    DatabaseKind.MARIADB,
    DatabaseKind.MYSQL,
    DatabaseKind.MYSQL_PLAIN_URL
  })
  void frozenDatabaseNeitherSellsNorRefundsUntilItIsThawed(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    var provider = new FakeProvider();
    try (var shop = new MugShopFixture(JdbiStore.of(database).build(), Duration.ofSeconds(2))) {
      Checkout cart = Checkout.by(shop.user).item(shop.mug, 1);
      OrderId id = shop.engine.orders().place(cart).orElseThrow().id();
      shop.engine
          .payments()
          .record(id, provider.add(PaymentEvent.received("pi_1", Money.of(1))))
          .orElseThrow();
      shop.engine.orders().cancel(id).orElseThrow();

      freeze(kind, database, true);
      try {
        assertRefused(shop);
        assertThat(TestMaintenance.trySendRefunds(shop.engine, provider).failures())
            .isNotEmpty()
            .allSatisfy(failure -> assertThat(failure.cause()).isInstanceOf(StoreException.class));
        Schema.in(database).migrate();
        try (MugShopFixture restarted = shop.restartedWith(JdbiStore.of(database).build())) {
          assertRefused(restarted);
          assertThat(restarted.engine.payments().pendingRefunds(id))
              .map(PendingRefund::status)
              .containsExactly(PendingRefund.Status.WAITING);
        }
      } finally {
        freeze(kind, database, false);
      }

      shop.assertSells();
      TestMaintenance.sendRefunds(shop.engine, provider);
      assertThat(shop.engine.payments().pendingRefunds(id)).isEmpty();
    }
  }

  /** HikariCP makes each new session writable, so the transaction's own mode is no protection. */
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_PLAIN_URL})
  void frozenServerRefusesJoinedCommands(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    var current = new AtomicReference<Connection>();
    try (HikariDataSource pool = TestDatabase.pool(database);
        var shop = new MugShopFixture(joining(pool, current));
        Connection older = pool.getConnection()) {
      int idBlocks = idBlocks(pool);
      freeze(kind, database, true);
      try (HikariDataSource newPool = TestDatabase.pool(database);
          var restarted = shop.restartedWith(joining(newPool, current));
          Connection newer = newPool.getConnection()) {
        for (Connection connection : List.of(older, newer)) {
          connection.setAutoCommit(false);
          current.set(connection);
          for (MugShopFixture each : List.of(shop, restarted)) {
            assertThatThrownBy(each::buy)
                .isInstanceOf(DatabaseException.class)
                .hasMessageContaining("read-only");
            assertThat(each.engine.catalog().findOption(shop.mug)).isPresent();
          }
          connection.commit();
        }
      } finally {
        current.set(null);
        freeze(kind, database, false);
      }
      assertThat(idBlocks(pool)).isEqualTo(idBlocks);

      current.set(older);
      shop.buy().orElseThrow();
      older.commit();
      current.set(null);
      shop.assertSold(shop.store, 1);
    }
  }

  private static OrderingStore joining(DataSource pool, AtomicReference<Connection> current) {
    return JdbiStore.of(pool).joining(HostConnection.tracking(current::get)).build();
  }

  private static int idBlocks(DataSource pool) {
    return new JdbcTemplate(pool).queryForList("SELECT id FROM ordering_id_block").size();
  }

  @Test
  @RequiresMySql
  void readOnlySchemaLeavesNoDoubt() {
    DataSource database = MySqlServer.newDatabase();
    TestDatabase.createTables(database);
    try (var shop = new MugShopFixture(JdbiStore.of(database).build())) {
      TestSql.execute(database, "ALTER DATABASE READ ONLY = 1");
      try {
        assertRefused(shop);
      } finally {
        TestSql.execute(database, "ALTER DATABASE READ ONLY = 0");
      }
      shop.assertSells();
    }
  }

  private static void assertRefused(MugShopFixture shop) {
    assertThatThrownBy(shop::buy)
        .isInstanceOfAny(StoreUnavailableException.class, DatabaseException.class)
        .hasMessageFindingMatch("(?i)read.only");
  }

  private static void freeze(DatabaseKind kind, DataSource database, boolean isFrozen) {
    if (kind == DatabaseKind.POSTGRESQL) {
      TestSql.execute(
          database,
          "SET default_transaction_read_only = off",
          "DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET default_transaction_read_only = "
              + isFrozen
              + "', current_database()); END $$");
    } else {
      TestSql.execute(database, "SET GLOBAL transaction_read_only = " + isFrozen);
    }
  }
}
