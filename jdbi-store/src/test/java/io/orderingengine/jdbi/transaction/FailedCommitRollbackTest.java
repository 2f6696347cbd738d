package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SingleConnectionPool;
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
 * On MariaDB and MySQL, a failed statement leaves its transaction open, with everything written
 * before it. The next commit on the same connection must not include that.
 */
@Tag("everything")
class FailedCommitRollbackTest {
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL, DatabaseKind.MYSQL_ONE_BY_ONE})
  void theNextCommitTakesNothingOfIt(DatabaseKind kind) throws SQLException {
    theNextCommitTakesNothingOfIt(kind.newDatabase(), true);
  }

  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void notEvenIfItsRollbackIsLost(DatabaseKind kind) throws SQLException {
    theNextCommitTakesNothingOfIt(kind.newDatabase(), false);
  }

  private static void theNextCommitTakesNothingOfIt(DataSource database, boolean rollsBack)
      throws SQLException {
    Schema.in(database).createIfMissing();
    try (Connection connection = database.getConnection()) {
      Connection host =
          JdbcProxy.executing(
              connection,
              (sql, proceed) -> rollsBack || !sql.equals("ROLLBACK") ? proceed.call() : false);
      OrderingStore store = JdbiStore.of(SingleConnectionPool.lending(host)).build();
      try (MugShopFixture shop = new MugShopFixture(store);
          OrderingStore books = JdbiStore.of(database).build()) {
        BalanceRow rich = store.queries().find(Table.BALANCES, shop.user.value());
        ProductOptionRow mug = store.queries().find(Table.PRODUCT_OPTIONS, shop.mug.value());
        ProductOptionRow dearer = mug.withPrice(mug.price() + 1, mug.modifiedAt());
        Changes refused =
            Changes.builder()
                .update(Table.BALANCES, rich, rich.plus(7, rich.modifiedAt()))
                .update(Table.PRODUCT_OPTIONS, dearer, dearer)
                .build();
        assertThatThrownBy(() -> store.commit(refused)).isInstanceOf(StoreGuardException.class);
        shop.assertSells();
        shop.assertSold(books, 1);
      }
    }
  }

  /** Shows that the server commits such a half if nobody rolls it back. */
  @OnEachDatabase({DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void withoutARollbackItWouldTakeHalf(DatabaseKind kind) throws SQLException {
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
