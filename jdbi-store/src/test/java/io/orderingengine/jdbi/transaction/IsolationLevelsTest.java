package io.orderingengine.jdbi.transaction;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.joined.JoinedTransactionRace;
import io.orderingengine.spi.OrderingStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Verifies each cell of the isolation level table in docs/integrations/transactions.md with a
 * {@link JoinedTransactionRace}. Application threads write their own rows and call the engine in
 * one transaction, while a second engine works on the same tables.
 */
@Tag("everything")
class IsolationLevelsTest {
  private static final Path TABLE = Path.of("..", "docs", "integrations", "transactions.md");
  private static final String HEAD = "| database | no transaction |";
  private static final int FIRST_LEVEL = 1;
  private static final int CELLS = 40;

  @TestFactory
  List<DynamicTest> isolationLevelsBehaveAsDocumented() throws IOException {
    List<String> lines = Files.readAllLines(TABLE);
    int head =
        IntStream.range(0, lines.size())
            .filter(i -> lines.get(i).startsWith(HEAD))
            .findFirst()
            .orElseThrow();
    List<String> levels = cells(lines.get(head));
    List<DynamicTest> tests =
        lines.stream()
            .skip(head + 2)
            .takeWhile(line -> line.startsWith("|"))
            .filter(line -> !line.startsWith("| MySQL") || MySqlServer.isPresent())
            .flatMap(line -> row(levels, cells(line)))
            .toList();
    assertThat(tests)
        .as("cells of the table")
        .hasSize(MySqlServer.isPresent() ? CELLS + 10 : CELLS);
    assertThat(tests)
        .as("different cells")
        .extracting(DynamicTest::getDisplayName)
        .doesNotHaveDuplicates();
    return Boolean.getBoolean("tests.full") ? tests : alternatingAutoCommit(tests);
  }

  /** Keeps one of the two tests of each cell: with auto-commit and without it, in turn. */
  private static List<DynamicTest> alternatingAutoCommit(List<DynamicTest> tests) {
    return IntStream.range(0, tests.size() / 2)
        .mapToObj(cell -> tests.get(2 * cell + cell % 2))
        .toList();
  }

  private static List<String> cells(String line) {
    return Arrays.stream(line.split("\\|")).skip(1).map(String::strip).toList();
  }

  private static Stream<DynamicTest> row(List<String> levels, List<String> row) {
    return IntStream.range(FIRST_LEVEL, row.size())
        .boxed()
        .flatMap(
            i ->
                Stream.of(true, false)
                    .map(autoCommit -> new Cell(row.get(0), autoCommit, levels.get(i)))
                    .map(
                        cell ->
                            dynamicTest(cell.toString(), () -> cell.assertBehaviour(row.get(i)))));
  }

  /** One combination of database, isolation level and auto-commit mode. */
  private record Cell(String database, boolean autoCommit, String transaction) {
    void assertBehaviour(String documented) throws SQLException {
      switch (documented) {
        case "works" -> assertWorks();
        case "refused" -> assertRefused();
        default -> throw new IllegalArgumentException(documented);
      }
    }

    private TestDatabase tables() {
      return switch (database) {
        case "H2 in memory" -> DatabaseKind.H2.take();
        case "H2 in a file" -> H2Databases.IN_FILE.take();
        case "PostgreSQL" -> DatabaseKind.POSTGRESQL.take();
        case "MariaDB" -> DatabaseKind.MARIADB.take();
        case "MySQL" -> DatabaseKind.MYSQL.take();
        default -> throw new IllegalArgumentException(database);
      };
    }

    private boolean isInTransactions() {
      return !transaction.equals("no transaction");
    }

    private HikariDataSource pool(TestDatabase tables) {
      var config = new HikariConfig();
      config.setDataSource(tables.unpooled());
      config.setMaximumPoolSize(JoinedTransactionRace.APPLICATION_THREADS);
      config.setMinimumIdle(0);
      config.setAutoCommit(autoCommit);
      if (isInTransactions()) {
        config.setTransactionIsolation("TRANSACTION_" + transaction.replace(' ', '_'));
      }
      return new HikariDataSource(config);
    }

    private void assertWorks() throws SQLException {
      try (TestDatabase tables = tables();
          HikariDataSource pool = pool(tables);
          JoinedTransactionRace race =
              new JoinedTransactionRace(tables, pool, isInTransactions())) {
        race.run();
        System.out.println(this + ": " + race);
        race.assertHolds();
      }
    }

    private void assertRefused() throws SQLException {
      try (TestDatabase tables = tables();
          OrderingStore verificationStore = tables.open();
          MugShopFixture shop = new MugShopFixture(verificationStore, Duration.ofSeconds(10));
          HikariDataSource pool = pool(tables);
          Connection connection = pool.getConnection()) {
        connection.setAutoCommit(false);
        assertThatThrownBy(
                () -> {
                  JdbiStoreBuilder store = JdbiStore.of(pool).tablePrefix(tables.prefix());
                  shop.restartedWith(store.joining(tracking(() -> connection)).build()).buy();
                })
            .isInstanceOf(IllegalStateException.class)
            .message()
            .containsAnyOf("is at READ UNCOMMITTED", "outside of the transaction");
        connection.commit();
        shop.assertSold(verificationStore, 0);
      }
    }
  }
}
