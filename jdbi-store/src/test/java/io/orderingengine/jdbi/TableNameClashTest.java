package io.orderingengine.jdbi;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.TestSql.execute;
import static io.orderingengine.jdbi.fixture.TestSql.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.database.TablePrefix;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.schema.MigrationScript;
import io.orderingengine.jdbi.schema.TableCatalog;
import io.orderingengine.jdbi.schema.TableNameCheck;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;

/** Tests migrations that find an application's table or view under the name of a new table. */
@Tag("everything")
class TableNameClashTest {
  private static final List<String> NEW_TABLES =
      MigrationScript.of(Dialect.H2.database()).stream()
          .filter(script -> script.version() > 10)
          .flatMap(MigrationScript::createdColumns)
          .map(column -> "ordering_" + column.table())
          .distinct()
          .toList();

  @OnEachDatabase
  void migrationRefusesApplicationsTablesBeforeAnyChange(DatabaseKind kind) throws SQLException {
    DataSource database = OlderSchemaFixture.empty(kind, 9);
    String[] create =
        NEW_TABLES.stream()
            .map(table -> "CREATE TABLE " + table + " (id BIGINT PRIMARY KEY, order_id BIGINT)")
            .toArray(String[]::new);
    execute(database, create);
    assertRefused(database, NEW_TABLES);

    NEW_TABLES.forEach(table -> execute(database, "DROP TABLE " + table));
    Schema.in(database).migrate();

    try (Handle handle = Jdbi.open(database)) {
      Database dialect = Dialect.of(handle.getConnection()).database();
      var own = new StoreTables(dialect, TablePrefix.DEFAULT);
      TableNameCheck.requireUnused(handle, own, MigrationScript.of(dialect), 0);
    }

    // An interrupted upgrade leaves tables whose version is not recorded.
    execute(database, "DELETE FROM ordering_schema_version WHERE ABS(version) >= 11");
    Schema.in(database).migrate();
    assertThat(query(database, "SELECT version FROM ordering_schema_version"))
        .contains("-11", "-12");
  }

  @OnEachDatabase(H2)
  void installationRefusesWiderTableAndUnrelatedView(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    execute(database, "CREATE VIEW ordering_sales AS SELECT 1 AS total");
    assertRefused(database, List.of("ordering_sales"));

    String columns = SchemaTestSupport.firstColumns("user");
    execute(database, "CREATE TABLE ordering_user (" + columns + ", phone VARCHAR(99) NOT NULL)");
    assertRefused(database, List.of("ordering_sales", "ordering_user"));

    execute(database, "CREATE TABLE ordering_coupon_product AS SELECT 1 AS coupon_id");
    assertRefused(database, List.of("ordering_coupon_product"));
  }

  private static void assertRefused(DataSource database, List<String> tables) {
    TableCatalog before = SchemaTestSupport.catalog(database);
    assertThatThrownBy(Schema.in(database)::migrate)
        .isInstanceOf(SchemaException.class)
        .message()
        .contains(tables)
        .contains("Rename");
    assertThat(SchemaTestSupport.catalog(database)).isEqualTo(before);
  }
}
