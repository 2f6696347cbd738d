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
import io.orderingengine.jdbi.multiprocess.CallResult.Status;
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
 * Tests two processes that concurrently sell the same scarce products to the same users with the
 * same idempotency keys. Takes up to ten seconds per database, because two JVMs must start and then
 * run until stock, coupons and balances are exhausted.
 */
@Tag("everything")
class TwoProcessesTest {
  private static final int PROCESSES = 2;
  private static final int TIMEOUT_SECONDS = 120;

  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void end() {
    processes.forEach(Process::destroyForcibly);
  }

  @OnEachDatabase(
      value = {DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL},
      soakOnly = {DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB})
  void concurrentSalesStayConsistent(DatabaseKind kind) throws Exception {
    DataSource database = DatabaseKind.at(kind.url());
    String prefix = kind.newPrefix();
    try (HikariDataSource pool = TestDatabase.pool(database)) {
      Schema.in(pool).tablePrefix(prefix).migrate();
      TwoProcessesFixture.open(store(pool, prefix));
      start(kind.url(), prefix);
      long begin = System.nanoTime();
      List<List<CallResult>> results = sell();
      double seconds = (System.nanoTime() - begin) / 1e9;
      try (OrderingStore verificationStore = store(pool, prefix)) {
        var check = new TwoProcessesVerifier(results, verificationStore);
        print(kind.name(), results, check, seconds);
        check.assertHolds();
        assertCorruptionIsDetected(results, verificationStore);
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
  }

  /** Waits for both processes, so that neither gets ahead and wins every race. */
  private void startRound() throws Exception {
    for (Process process : processes) {
      assertThat(withTimeout(() -> process.inputReader(StandardCharsets.UTF_8).readLine()))
          .isEqualTo(SellerProcessMain.READY);
    }
    for (Process process : processes) {
      Writer in = process.outputWriter(StandardCharsets.UTF_8);
      in.write("go\n");
      in.flush();
    }
  }

  /** Runs all rounds, and returns the call results of each process. */
  private List<List<CallResult>> sell() throws Exception {
    for (int round = 0; round < SellerProcessMain.ROUNDS; round++) {
      startRound();
    }
    List<List<CallResult>> results = new ArrayList<>();
    for (Process process : processes) {
      BufferedReader out = process.inputReader(StandardCharsets.UTF_8);
      results.add(withTimeout(() -> out.lines().map(CallResult::parse).toList()));
      assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).isZero();
    }
    return results;
  }

  /** Reads a process's output with a timeout, so that a hanging process cannot hang the test. */
  private static <R> R withTimeout(Callable<R> reading) throws Exception {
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
    return read.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private static void print(
      String name, List<List<CallResult>> results, TwoProcessesVerifier check, double seconds) {
    int calls = results.stream().mapToInt(List::size).sum();
    System.out.printf(
        "%s: %d processes, %d callers each, %d calls, %d orders, refused %s, %.1f s, %.0f"
            + " calls/s%n",
        name,
        PROCESSES,
        SellerProcessMain.CALLERS,
        calls,
        check.orders(),
        check.rejectionCounts(),
        seconds,
        calls / seconds);
  }

  /**
   * Corrupts the results to simulate a broken engine, and asserts that the verifier rejects them.
   */
  private static void assertCorruptionIsDetected(
      List<List<CallResult>> results, OrderingStore verificationStore) {
    assertDetected(
        results,
        verificationStore,
        "sure-7",
        TwoProcessesVerifier.NO_FAILURE,
        one -> corrupt(one, Status.FAILED, ""));
    assertDetected(
        results,
        verificationStore,
        "sure-7",
        TwoProcessesVerifier.STORED_ORDERS,
        one -> corrupt(one, Status.ACCEPTED, "5"));
    String another = results.get(0).stream().filter(one -> one.is("sure")).toList().get(0).detail();
    assertDetected(
        results,
        verificationStore,
        "sure-7",
        TwoProcessesVerifier.ONE_CALL,
        one -> corrupt(one, Status.ACCEPTED, another));
    assertDetected(
        results,
        verificationStore,
        "sure-7",
        TwoProcessesVerifier.BOTH_RECEIVED,
        one -> corrupt(one, Status.REJECTED, ""));
  }

  private static CallResult corrupt(CallResult original, Status status, String detail) {
    return new CallResult(original.call(), status, detail);
  }

  private static void assertDetected(
      List<List<CallResult>> results,
      OrderingStore verificationStore,
      String call,
      String assertion,
      UnaryOperator<CallResult> corrupt) {
    List<CallResult> corrupted =
        results.get(1).stream()
            .map(one -> one.call().equals(call) ? corrupt.apply(one) : one)
            .toList();
    assertThatThrownBy(
            () ->
                new TwoProcessesVerifier(List.of(results.get(0), corrupted), verificationStore)
                    .assertHolds())
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(assertion);
  }
}
