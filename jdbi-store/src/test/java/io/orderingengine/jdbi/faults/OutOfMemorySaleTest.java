package io.orderingengine.jdbi.faults;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.ChildJvm;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;

/** Runs {@link OutOfMemorySaleMain}. {@code -Dfaults.errors} sets the number of faults per sale. */
@Tag("soak")
class OutOfMemorySaleTest {
  private static final int FAULTS = Integer.getInteger("faults.errors", 5);

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL})
  void answersAreRightIfHeapIsFull(DatabaseKind kind) throws Exception {
    sell(kind, "heap");
  }

  @OnEachDatabase({POSTGRESQL, MARIADB, MYSQL})
  void answersAreRightIfSocketThrowsError(DatabaseKind kind) throws Exception {
    sell(kind, "socket");
  }

  private static void sell(DatabaseKind kind, String fault) throws Exception {
    Path log = Path.of("target", "out-of-memory-" + fault + "-" + kind + ".log");
    try (TestDatabase database = kind.take()) {
      ProcessBuilder child =
          ChildJvm.of(OutOfMemorySaleMain.class, kind.url(), database.prefix(), fault, "" + FAULTS);
      child.command().replaceAll(option -> option.startsWith("-Xmx") ? "-Xmx48m" : option);
      child.command().replaceAll(option -> option.replace("UseSerialGC", "UseG1GC"));
      Process sale = child.redirectErrorStream(true).redirectOutput(log.toFile()).start();
      sale.waitFor(300 + 10L * FAULTS, TimeUnit.SECONDS);
      int exitCode = sale.destroyForcibly().waitFor();
      Files.readAllLines(log).stream()
          .filter(line -> line.startsWith("result"))
          .forEach(line -> System.out.println(kind + ", " + fault + " " + line));
      assertThat(exitCode).as("the exit code; see " + log).isZero();
    }
  }
}
