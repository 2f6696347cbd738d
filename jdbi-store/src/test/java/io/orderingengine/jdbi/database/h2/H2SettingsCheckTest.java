package io.orderingengine.jdbi.database.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SchemaTestSupport;
import io.orderingengine.jdbi.fixture.H2Databases;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that H2 databases with unsafe settings are rejected, and that the error message suggests a
 * safe URL.
 */
@Tag("soak")
class H2SettingsCheckTest {
  private static final String INTERRUPT = "interrupting one thread closes the file for all";
  private static final String PROCESSES = "other processes may write to the file";
  private static final String CRASH = "a crash loses the commits of the last";

  @TempDir private Path directory;

  private DataSource open(String url) {
    String file = directory.resolve("shop").toString();
    return H2Databases.dataSource(
        url.replace("FILE", file).replace("MEMORY", "mem:" + UUID.randomUUID()));
  }

  private static void assertUsable(DataSource dataSource) {
    Schema.in(dataSource).migrate();
    SchemaTestSupport.assertTablesUsable(dataSource, "ordering_");
  }

  /**
   * Asserts that the schema and the store reject the database with the same message, and that the
   * URL suggested in the message works.
   */
  private static void assertRejected(DataSource dataSource, String reason) {
    Throwable refusal = catchThrowable(Schema.in(dataSource)::migrate);
    assertThat(refusal).isInstanceOf(IllegalStateException.class).hasMessageContaining(reason);
    assertThat(catchThrowable(() -> SchemaTestSupport.store(dataSource, "ordering_")))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage(refusal.getMessage());
    String url = refusal.getMessage().replaceFirst("(?s).*open it as jdbc:h2:", "");
    assertUsable(H2Databases.dataSource(url));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "FILE",
        "file:FILE",
        "nio:FILE",
        "nioMapped:FILE",
        "retry:FILE",
        "split:FILE",
        "split:20:FILE",
        "split:nio:FILE",
        "FILE;WRITE_DELAY=0",
        "FILE with a space",
        "./target/h2/relative"
      })
  void fileUrlWithoutAsyncPrefixIsRejected(String url) {
    assertRejected(open(url), INTERRUPT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"FILE", "async:FILE", "async:FILE;WRITE_DELAY=1"})
  void fileDatabaseWithWriteDelayIsRejected(String url) {
    assertRejected(open(url), CRASH);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "MEMORY;DB_CLOSE_DELAY=-1;IGNORECASE=TRUE | keys would be compared ignoring case",
        "async:FILE;WRITE_DELAY=0;IGNORECASE=TRUE | (IGNORECASE=1)",
        "MEMORY;DB_CLOSE_DELAY=-1;COLLATION=ENGLISH | keys would not be compared byte by byte",
        "async:FILE;WRITE_DELAY=0;COLLATION=ENGLISH STRENGTH PRIMARY"
            + " | (COLLATION=ENGLISH STRENGTH PRIMARY)",
        "MEMORY;DB_CLOSE_DELAY=-1;MODE=MSSQLServer | (MODE=MSSQLServer)",
        "MEMORY;DB_CLOSE_DELAY=-1;MODE=Derby | only one row without a value (MODE=Derby)",
        "FILE;COLLATION=ENGLISH;IGNORECASE=TRUE | ignoring case (IGNORECASE=1); keys would"
            + " not",
      })
  void settingsThatChangeKeyComparisonAreRejected(String url, String reason) {
    assertRejected(open(url), reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MEMORY;DB_CLOSE_DELAY=-1",
        "async:FILE;WRITE_DELAY=0",
        "file:async:FILE;WRITE_DELAY=0",
        "async:FILE;WRITE_DELAY=0;IGNORECASE=FALSE;COLLATION=OFF"
      })
  void safeSettingsAreAccepted(String url) {
    assertUsable(open(url));
  }

  @Test
  void tcpServerIsAcceptedOnlyForInMemoryDatabase() throws SQLException {
    Server server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
    try {
      String tcp = "tcp://localhost:" + server.getPort() + "/";
      assertUsable(open(tcp + "MEMORY;DB_CLOSE_DELAY=-1"));
      assertRejected(open(tcp + "async:FILE;WRITE_DELAY=0"), PROCESSES);
    } finally {
      server.stop();
    }
  }
}
