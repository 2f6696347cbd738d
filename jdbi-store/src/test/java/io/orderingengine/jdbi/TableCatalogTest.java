package io.orderingengine.jdbi;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Tests that the catalog files describe the tables that the migration scripts create. To regenerate
 * the files after changing a script, run this test with {@code -Dcatalog.accept}.
 */
class TableCatalogTest {
  private static final Path FOLDER =
      Path.of("src", "main", "resources", "META-INF", "ordering-engine");

  @OnEachDatabase({
    DatabaseKind.H2,
    DatabaseKind.POSTGRESQL,
    DatabaseKind.MARIADB,
    DatabaseKind.MYSQL
  })
  void catalogFileMatchesCreatedTables(DatabaseKind kind) throws IOException, SQLException {
    DataSource dataSource = kind.newDatabase();
    TestDatabase.createTables(dataSource);
    try (Connection connection = dataSource.getConnection()) {
      Database database = Dialect.of(connection).database();
      String catalog = SchemaTestSupport.catalog(dataSource).toString();
      Path file = FOLDER.resolve(database.scriptFolder()).resolve("catalog.txt");
      if (System.getProperty("catalog.accept") != null) {
        Files.writeString(file, catalog);
      }
      assertThat(catalog)
          .as("%s: see the Javadoc of this test", file)
          .isEqualTo(Files.readString(file));
    }
  }
}
