package io.orderingengine.jdbi;

import static io.orderingengine.jdbi.SchemaTestSupport.store;
import static io.orderingengine.jdbi.SchemaTestSupport.useTables;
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

/** The tables on MariaDB and MySQL, where a schema is a database. */
abstract class InnoDbSchemaSuite extends SchemaSuite {
  private static final AtomicInteger DATABASES = new AtomicInteger();

  /** A server that others have used may have databases of theirs. */
  private static final String NEW = "a_b" + System.currentTimeMillis() + "_";

  /** What standard SQL says, and what MariaDB and MySQL say. */
  private static final Map<String, String> WORDS =
      Map.of(
          "ALTER COLUMN (.*) SET DATA TYPE (.*)", "MODIFY $1 $2 NOT NULL",
          "ALTER COLUMN (.*) DROP NOT NULL", "MODIFY $1 VARCHAR(255)",
          "ALTER COLUMN (.*) SET NOT NULL", "MODIFY $1 VARCHAR(255) NOT NULL",
          "TIMESTAMP\\(3\\) WITH TIME ZONE", "DATETIME(3)",
          "DROP CONSTRAINT .*_pk", "DROP PRIMARY KEY",
          "(DROP INDEX ordering_coupon)(.*)", "$1$2 ON ordering_coupon");

  private final Dialect dialect;

  InnoDbSchemaSuite(Dialect dialect) {
    this.dialect = dialect;
  }

  /** Of one of the server's databases, or of none. */
  abstract String url(String database);

  @Override
  final DataSource emptySchema() {
    return inNewDatabase(NEW + DATABASES.incrementAndGet());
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
    execute(dataSource, halfOfTheScript(dialect).toArray(String[]::new));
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
  String ownWords(String change) {
    String sql = change;
    for (Map.Entry<String, String> word : WORDS.entrySet()) {
      sql = sql.replaceFirst(word.getKey(), word.getValue());
    }
    return sql;
  }

  DataSource with(String setting) {
    return DatabaseKind.at(url(database(dataSource)) + "&" + setting);
  }

  void assertUsable(String setting) {
    DataSource odd = with(setting);
    Schema.in(odd).createIfMissing();
    Schema.in(odd).createIfMissing();
    Schema.in(odd).validate();
    useTables(odd, "ordering_");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sessionVariables=foreign_key_checks=0 | set foreign_key_checks",
        "useAffectedRows=true | does not count all rows that an update matches",
      })
  void aConnectionThatKeepsNoPromisesIsRefused(String setting, String sentence) {
    assertRefused(setting, sentence);
  }

  void assertRefused(String setting, String sentence) {
    schema.createIfMissing();
    assertThatThrownBy(() -> store(with(setting), "ordering_"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(sentence);
  }

  @Test
  void aConnectionWithoutADatabaseFindsNoTables() {
    schema.createIfMissing();
    DataSource nowhere = DatabaseKind.at(url(""));
    assertThatThrownBy(() -> store(nowhere, "ordering_"))
        .isInstanceOf(SchemaException.class)
        .hasMessageContaining("no tables");
    assertThatThrownBy(Schema.in(nowhere)::createIfMissing)
        .isInstanceOf(DatabaseException.class)
        .hasMessageContaining("No database selected");
  }
}
