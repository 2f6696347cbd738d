package io.orderingengine.jdbi;

import static io.orderingengine.jdbi.SchemaTestSupport.assertTablesUsable;
import static io.orderingengine.jdbi.SchemaTestSupport.store;
import static io.orderingengine.jdbi.fixture.TestSql.execute;
import static io.orderingengine.jdbi.fixture.TestSql.query;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Schema tests for MariaDB and MySQL, where a schema is a database. */
abstract class InnoDbSchemaSuite extends SchemaSuite {
  private static final AtomicInteger DATABASES = new AtomicInteger();

  /**
   * The prefix of new database names. It includes the time because the server may still have
   * databases from earlier runs.
   */
  private static final String NAME_PREFIX = "a_b" + System.currentTimeMillis() + "_";

  /** Regular expressions that translate standard SQL to the dialect of MariaDB and MySQL. */
  private static final Map<String, String> TRANSLATIONS =
      Map.of(
          "ALTER COLUMN (.*) SET DATA TYPE (.*)", "MODIFY $1 $2 NOT NULL",
          "ALTER COLUMN (.*) DROP NOT NULL", "MODIFY $1 VARCHAR(255)",
          "ALTER COLUMN (.*) SET NOT NULL", "MODIFY $1 VARCHAR(255) NOT NULL",
          "TIMESTAMP\\(3\\) WITH TIME ZONE", "DATETIME(3)",
          "DROP CONSTRAINT .*_pk", "DROP PRIMARY KEY",
          "DROP INDEX (ordering_[a-z]+).*", "$0 ON $1");

  private final Dialect dialect;

  InnoDbSchemaSuite(Dialect dialect) {
    this.dialect = dialect;
  }

  /** Returns the JDBC URL of a database on the server. An empty name selects no database. */
  abstract String url(String database);

  @Override
  final DataSource emptySchema() {
    return inNewDatabase(NAME_PREFIX + DATABASES.incrementAndGet());
  }

  @Override
  final DataSource siblingOf(DataSource dataSource) {
    return inNewDatabase(database(dataSource).replace('_', 'x'));
  }

  private DataSource inNewDatabase(String name) {
    execute(DatabaseKind.at(url("")), "CREATE DATABASE " + name);
    return DatabaseKind.at(url(name));
  }

  private static String database(DataSource dataSource) {
    return query(dataSource, "SELECT DATABASE()").get(0);
  }

  @Override
  void interruptedInstallation() {
    execute(dataSource, firstHalfOfScript(dialect).toArray(String[]::new));
  }

  @Override
  String typeName(String type) {
    return switch (type) {
      case "bigint" -> "bigint";
      case "varchar" -> "varchar(255)";
      case "code" -> "varchar(20)";
      default -> "datetime(6)";
    };
  }

  @Override
  String toDialect(String change) {
    String sql = change;
    for (Map.Entry<String, String> translation : TRANSLATIONS.entrySet()) {
      sql = sql.replaceFirst(translation.getKey(), translation.getValue());
    }
    return sql;
  }

  DataSource with(String setting) {
    return DatabaseKind.at(url(database(dataSource)) + "&" + setting);
  }

  void assertUsable(String setting) {
    DataSource configured = with(setting);
    Schema.in(configured).migrate();
    Schema.in(configured).migrate();
    Schema.in(configured).validate();
    assertTablesUsable(configured, "ordering_");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sessionVariables=foreign_key_checks=0 | set foreign_key_checks",
        "useAffectedRows=true | does not count all rows that an update matches",
      })
  void unsafeConnectionSettingsAreRejected(String setting, String message) {
    assertRefused(setting, message);
  }

  void assertRefused(String setting, String message) {
    schema.migrate();
    assertThatThrownBy(() -> store(with(setting), "ordering_"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(message);
  }

  @Test
  void connectionWithoutDatabaseFindsNoTables() {
    schema.migrate();
    DataSource nowhere = DatabaseKind.at(url(""));
    assertThatThrownBy(() -> store(nowhere, "ordering_"))
        .isInstanceOf(SchemaException.class)
        .hasMessageContaining("no tables");
    assertThatThrownBy(Schema.in(nowhere)::migrate)
        .isInstanceOf(DatabaseException.class)
        .hasMessageContaining("No database selected");
  }
}
