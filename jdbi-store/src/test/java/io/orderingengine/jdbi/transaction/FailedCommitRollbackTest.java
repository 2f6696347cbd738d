package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SingleConnectionPool;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/**
 * Tests the rollback after a failed commit. On MariaDB and MySQL, a failed statement leaves its
 * transaction open with all earlier writes. The next commit on the same connection must not include
 * those writes.
 */
@Tag("everything")
class FailedCommitRollbackTest {
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_PLAIN_URL})
  void nextCommitExcludesWritesOfFailedCommit(DatabaseKind kind) throws SQLException {
    assertFailedWritesAreDiscarded(kind, true);
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void failedWritesAreDiscardedEvenIfRollbackIsLost(DatabaseKind kind) throws SQLException {
    assertFailedWritesAreDiscarded(kind, false);
  }

  private static void assertFailedWritesAreDiscarded(DatabaseKind kind, boolean rollsBack)
      throws SQLException {
    try (TestDatabase tables = kind.take();
        Connection connection = tables.unpooled().getConnection()) {
      Connection intercepted =
          JdbcProxy.executing(
              connection,
              (sql, proceed) -> rollsBack || !sql.equals("ROLLBACK") ? proceed.call() : false);
      OrderingStore store = tables.store(SingleConnectionPool.of(intercepted)).build();
      try (MugShopFixture shop = new MugShopFixture(store);
          OrderingStore verificationStore = tables.open()) {
        BalanceRow balance = store.queries().find(Table.BALANCES, shop.user.value());
        ProductOptionRow mug = store.queries().find(Table.PRODUCT_OPTIONS, shop.mug.value());
        ProductOptionRow stale = mug.withPrice(mug.price() + 1, mug.modifiedAt());
        Changes conflicting =
            Changes.builder()
                .update(Table.BALANCES, balance, balance.plus(7, balance.modifiedAt()))
                .update(Table.PRODUCT_OPTIONS, stale, stale)
                .build();
        assertThatThrownBy(() -> store.commit(conflicting)).isInstanceOf(StoreGuardException.class);
        shop.assertSells();
        shop.assertSold(verificationStore, 1);
      }
    }
  }

  /** Control case: shows that the server commits the partial writes if they are not rolled back. */
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void partialWritesAreCommittedIfNotRolledBack(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    TestSql.execute(
        database, "CREATE TABLE notes (n INT) ENGINE = InnoDB", "INSERT INTO notes VALUES (1)");
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      String half = "START TRANSACTION; UPDATE notes SET n = 2; SELECT (SELECT 1 UNION SELECT 2);";
      assertThatThrownBy(
              () ->
                  statement.execute(
                      kind == DatabaseKind.MARIADB ? "BEGIN NOT ATOMIC " + half + " END" : half))
          .isInstanceOf(SQLException.class);
      statement.execute("COMMIT");
    }
    assertThat(TestSql.query(database, "SELECT n FROM notes")).containsExactly("2");
  }
}
