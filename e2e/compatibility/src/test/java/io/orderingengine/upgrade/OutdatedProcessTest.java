package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SqlDump;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/**
 * Tests a process of an earlier release that was not stopped before an incompatible upgrade. All of
 * its commands must fail without changing any data.
 */
@Tag("everything")
class OutdatedProcessTest {
  private static final String OLD_RELEASE = "v4";

  @OnEachDatabase(
      value = {DatabaseKind.H2, DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL},
      soakOnly = DatabaseKind.MARIADB)
  void commandsFailAndChangeNothingAfterUpgrade(DatabaseKind kind) throws Exception {
    DataSource database = kind.newDatabase();
    List<String> upgraded = new ArrayList<>();
    List<String> succeeded =
        ReleasedJarsClassLoader.run(
            OLD_RELEASE,
            OutdatedProcess.class,
            database,
            () -> {
              Schema.in(database).createIfMissing();
              upgraded.addAll(rows(database));
            });
    assertThat(succeeded).as("commands that did not fail").isEmpty();
    assertThat(rows(database)).isEqualTo(upgraded).hasSizeGreaterThan(30);
  }

  /** Returns all rows as INSERT statements, except the rows that reserve id blocks. */
  private static List<String> rows(DataSource database) {
    try {
      return SqlDump.of(database)
          .lines()
          .filter(line -> line.startsWith("INSERT") && !line.contains("ordering_id_block"))
          .toList();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
