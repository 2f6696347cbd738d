package io.orderingengine.jdbi.upgrade;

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
 * Whoever forgets to stop a process of the version before an upgrade that needs it: what that
 * process still sends fails, and changes nothing.
 */
@Tag("everything")
class OutdatedProcessTest {
  private static final String BEFORE = "bcbd83e";

  @OnEachDatabase({
    DatabaseKind.H2,
    DatabaseKind.POSTGRESQL,
    DatabaseKind.MARIADB,
    DatabaseKind.MYSQL
  })
  void changesNothingAfterTheUpgrade(DatabaseKind kind) throws Exception {
    DataSource database = kind.newDatabase();
    List<String> upgraded = new ArrayList<>();
    List<String> done =
        ReleasedJarsClassLoader.run(
            BEFORE,
            OutdatedProcess.class,
            database,
            () -> {
              Schema.in(database).createIfMissing();
              upgraded.addAll(rows(database));
            });
    assertThat(done).as("commands that did not fail").isEmpty();
    assertThat(rows(database)).isEqualTo(upgraded).hasSizeGreaterThan(30);
  }

  /** All rows but those that reserve ids. */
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
