package io.orderingengine.jdbi;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** Tests that a shop without foreign keys gets the index that a foreign key would provide. */
@Tag("everything")
class ReferenceIndexTest {
  @OnEachDatabase(
      value = {H2, MARIADB, MYSQL},
      soakOnly = {MARIADB, MYSQL})
  void indexIsAddedOnceByProcessesThatMayCreateIt(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    Schema withoutRights = Schema.in(refusingTheIndex(database)).withoutForeignKeys();
    withoutRights.migrate();
    withoutRights.validate();
    assertThat(indexesOfOrderId(database)).isZero();

    Schema schema = Schema.in(database).withoutForeignKeys();
    Stream.generate(
            () -> CompletableFuture.runAsync(schema::migrate, task -> new Thread(task).start()))
        .limit(3)
        .toList()
        .forEach(CompletableFuture::join);

    assertThat(indexesOfOrderId(database)).isOne();
    schema.validate();
  }

  private static DataSource refusingTheIndex(DataSource database) {
    return JdbcProxy.statements(
        database,
        (sql, proceed) -> {
          if (sql.contains("ordering_refund_order_id ON")) {
            throw new SQLException("INDEX command denied", "42000");
          }
          return proceed.call();
        });
  }

  private static int indexesOfOrderId(DataSource database) throws SQLException {
    try (Connection connection = database.getConnection()) {
      boolean isUpper = connection.getMetaData().storesUpperCaseIdentifiers();
      String table = isUpper ? "ORDERING_REFUND" : "ordering_refund";
      try (ResultSet columns =
          connection
              .getMetaData()
              .getIndexInfo(connection.getCatalog(), null, table, false, true)) {
        int count = 0;
        while (columns.next()) {
          count += "order_id".equalsIgnoreCase(columns.getString("COLUMN_NAME")) ? 1 : 0;
        }
        return count;
      }
    }
  }

  @OnEachDatabase(MARIADB)
  void openTransactionCostsOneAttemptPerIndex(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    Schema.in(refusingTheIndex(database)).withoutForeignKeys().migrate();
    var attempts = new AtomicInteger();
    DataSource counting =
        JdbcProxy.statements(
            database,
            (sql, proceed) -> {
              attempts.addAndGet(sql.contains("CREATE INDEX") ? 1 : 0);
              return proceed.call();
            });
    try (Connection backup = database.getConnection();
        Statement statement = backup.createStatement()) {
      backup.setAutoCommit(false);
      statement.execute("SELECT * FROM ordering_refund");
      Schema.in(counting).withoutForeignKeys().migrate();
      backup.rollback();
    }
    assertThat(attempts).hasValue(1);

    Schema.in(database).withoutForeignKeys().migrate();
    assertThat(indexesOfOrderId(database)).isOne();
  }
}
