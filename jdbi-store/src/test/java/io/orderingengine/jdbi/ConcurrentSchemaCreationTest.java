package io.orderingengine.jdbi;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.ChildJvm;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests eight processes that create the same tables concurrently, in several rounds. Takes several
 * seconds to start the JVMs.
 */
@Tag("soak")
class ConcurrentSchemaCreationTest {
  private static final int PROCESSES = 8;
  private static final int ROUNDS = 2;

  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void end() {
    processes.forEach(Process::destroyForcibly);
  }

  private void start(String url) throws IOException {
    for (int i = 0; i < PROCESSES; i++) {
      ProcessBuilder process = ChildJvm.of(SchemaInstallerMain.class, url);
      processes.add(process.redirectErrorStream(true).start());
    }
  }

  /**
   * Runs the rounds. In each round, sends a new table prefix to all processes, and waits until all
   * have created the tables.
   */
  private void race(DataSource dataSource) throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      String prefix = "race" + round + "_";
      long begin = System.nanoTime();
      for (Process process : processes) {
        Writer in = process.outputWriter(StandardCharsets.UTF_8);
        in.write(prefix + "\n");
        in.flush();
      }
      for (Process process : processes) {
        assertDone(process);
      }
      long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
      System.out.println(PROCESSES + " processes made the tables in " + millis + " ms");
      assertCreatedOnce(dataSource, prefix);
    }
  }

  /**
   * Reads a process's output up to its DONE line, skipping driver warnings. If the process fails,
   * its output becomes the assertion message.
   */
  private static void assertDone(Process process) throws IOException {
    BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
    List<String> output = new ArrayList<>();
    String line = out.readLine();
    while (line != null && !line.equals(SchemaInstallerMain.DONE)) {
      output.add(line);
      line = out.readLine();
    }
    assertThat(line).as(() -> String.join("\n", output)).isEqualTo(SchemaInstallerMain.DONE);
  }

  private static void assertCreatedOnce(DataSource dataSource, String prefix) {
    Schema.in(dataSource).tablePrefix(prefix).validate();
    assertThat(TestSql.query(dataSource, "SELECT ABS(version) FROM " + prefix + "schema_version"))
        .containsExactlyInAnyOrderElementsOf(
            SchemaTestSupport.versionsUpTo(SchemaTestSupport.NEWEST));
    SchemaTestSupport.assertTablesUsable(dataSource, prefix);
  }

  private void assertAllExitNormally() throws IOException, InterruptedException {
    for (Process process : processes) {
      process.outputWriter(StandardCharsets.UTF_8).close();
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).isZero();
    }
  }

  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void concurrentProcessesCreateTablesOnce(DatabaseKind kind)
      throws IOException, InterruptedException {
    start(kind.url());
    race(DatabaseKind.at(kind.url()));
    assertAllExitNormally();
  }

  @Test
  void concurrentProcessesCreateTablesOnceOnH2Server()
      throws IOException, InterruptedException, SQLException {
    Server server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
    try {
      String name = "/mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
      String url = "tcp://localhost:" + server.getPort() + name;
      start("jdbc:h2:" + url);
      race(H2Databases.dataSource(url));
      assertAllExitNormally();
    } finally {
      server.stop();
    }
  }
}
