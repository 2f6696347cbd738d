package io.orderingengine.jdbi.multiprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.ChildJvm;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.multiprocess.CallResult.Answer;
import io.orderingengine.spi.OrderingStore;
import java.io.BufferedReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * Two processes sell the same scarce products to the same users with the same keys, at the same
 * time. Takes up to ten seconds per database: two JVMs start cold, and must run long enough for
 * stocks, coupons and balances to run out while both are working.
 */
@Tag("everything")
class TwoProcessesTest {
  private static final int PROCESSES = 2;
  private static final int PATIENCE_SECONDS = 120;

  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void end() {
    processes.forEach(Process::destroyForcibly);
  }

  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void sellTheSame(DatabaseKind kind) throws Exception {
    DataSource database = DatabaseKind.at(kind.url());
    String prefix = kind.newPrefix();
    try (HikariDataSource pool = TestDatabase.pool(database)) {
      Schema.in(pool).tablePrefix(prefix).createIfMissing();
      TwoProcessesFixture.open(store(pool, prefix));
      start(kind.url(), prefix);
      long begin = System.nanoTime();
      List<List<CallResult>> told = sell();
      double seconds = (System.nanoTime() - begin) / 1e9;
      try (OrderingStore books = store(pool, prefix)) {
        var check = new TwoProcessesVerifier(told, books);
        print(kind.name(), told, check, seconds);
        check.assertHolds();
        assertLiesAreFound(told, books);
      }
    }
  }

  private static OrderingStore store(DataSource pool, String prefix) {
    return JdbiStore.of(pool).tablePrefix(prefix).build();
  }

  private void start(String url, String prefix) throws Exception {
    for (int i = 0; i < PROCESSES; i++) {
      processes.add(
          ChildJvm.of(SellerProcessMain.class, url, prefix, String.valueOf(i))
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start());
    }
    for (Process process : processes) {
      assertThat(within(() -> process.inputReader(StandardCharsets.UTF_8).readLine()))
          .isEqualTo(SellerProcessMain.READY);
    }
  }

  /** What each process was told, when all are ready and have been told to begin. */
  private List<List<CallResult>> sell() throws Exception {
    for (Process process : processes) {
      Writer in = process.outputWriter(StandardCharsets.UTF_8);
      in.write("go\n");
      in.flush();
    }
    List<List<CallResult>> told = new ArrayList<>();
    for (Process process : processes) {
      BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
      told.add(within(() -> out.lines().map(CallResult::parse).toList()));
      assertThat(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).isZero();
    }
    return told;
  }

  /** A process that hangs must not hang the test. */
  private static <R> R within(Callable<R> reading) throws Exception {
    var read = new CompletableFuture<R>();
    new Thread(
            () -> {
              try {
                read.complete(reading.call());
              } catch (Exception e) {
                read.completeExceptionally(e);
              }
            })
        .start();
    return read.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  private static void print(
      String name, List<List<CallResult>> told, TwoProcessesVerifier check, double seconds) {
    int calls = told.stream().mapToInt(List::size).sum();
    System.out.printf(
        "%s: %d processes, %d callers each, %d calls, %d orders, refused %s, %.1f s, %.0f"
            + " calls/s%n",
        name,
        PROCESSES,
        SellerProcessMain.CALLERS,
        calls,
        check.orders(),
        check.refusals(),
        seconds,
        calls / seconds);
  }

  /** The check must fail on results that a broken engine would give. */
  private static void assertLiesAreFound(List<List<CallResult>> told, OrderingStore books) {
    assertFound(
        told, books, "sure-7", TwoProcessesVerifier.NO_FAILURE, one -> lie(one, Answer.FAILED, ""));
    assertFound(
        told,
        books,
        "sure-7",
        TwoProcessesVerifier.IN_THE_ROWS,
        one -> lie(one, Answer.ACCEPTED, "5"));
    String another = told.get(0).stream().filter(one -> one.is("sure")).toList().get(0).detail();
    assertFound(
        told,
        books,
        "sure-7",
        TwoProcessesVerifier.ONE_CALL,
        one -> lie(one, Answer.ACCEPTED, another));
    assertFound(
        told, books, "sure-7", TwoProcessesVerifier.BOTH_TOLD, one -> lie(one, Answer.REFUSED, ""));
  }

  private static CallResult lie(CallResult told, Answer answer, String detail) {
    return new CallResult(told.call(), answer, detail);
  }

  private static void assertFound(
      List<List<CallResult>> told,
      OrderingStore books,
      String call,
      String assertion,
      UnaryOperator<CallResult> lie) {
    List<CallResult> bent =
        told.get(1).stream().map(one -> one.call().equals(call) ? lie.apply(one) : one).toList();
    assertThatThrownBy(
            () -> new TwoProcessesVerifier(List.of(told.get(0), bent), books).assertHolds())
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(assertion);
  }
}
