package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.JdbiStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A child JVM that runs an engine until its standard input is closed or it is killed. The child
 * prints its results, so that they survive a kill. Each line ends with a dot, so that the parent
 * can detect a truncated last line.
 */
final class WorkerProcess {
  private static final int CALLERS = 8;
  private static final String BROKEN = "connection broken .";
  private static final long PAUSE = Duration.ofMillis(50).toNanos();
  private static final Duration PROGRESS_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofMinutes(2);

  private final Process process;
  private final Thread reader;
  private final AtomicLong results = new AtomicLong();
  private final AtomicLong brokenConnections = new AtomicLong();

  private WorkerProcess(Process process, Consumer<List<String>> lineHandler) {
    this.process = process;
    reader = new Thread(() -> read(lineHandler));
    reader.setDaemon(true);
  }

  /**
   * Starts {@code main} in a new JVM, and passes the words of each complete output line to {@code
   * lineHandler}.
   */
  static WorkerProcess start(
      Class<?> main, List<String> arguments, Consumer<List<String>> lineHandler)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(arguments);
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    var worker = new WorkerProcess(process, lineHandler);
    worker.reader.start();
    return worker;
  }

  private void read(Consumer<List<String>> lineHandler) {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.equals(BROKEN)) {
          brokenConnections.incrementAndGet();
        } else if (line.endsWith(" .")) {
          lineHandler.accept(List.of(line.split(" ", -1)));
          results.incrementAndGet();
        }
      }
    } catch (IOException killed) {
      // The process was killed. The lines read so far are already processed.
    }
  }

  /** Waits until the process has printed {@code more} further results. */
  void awaitResults(int more) {
    Instant end = Instant.now().plus(PROGRESS_TIMEOUT);
    long enough = results.get() + more;
    while (results.get() < enough) {
      if (!process.isAlive()) {
        throw new IllegalStateException("a shop has ended without a kill");
      }
      if (Instant.now().isAfter(end)) {
        throw new IllegalStateException("a shop has sold nothing for " + PROGRESS_TIMEOUT);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }

  /** Returns how often a connection has broken while the engine was using it. */
  long brokenConnections() {
    return brokenConnections.get();
  }

  /** Waits for the process to end, and returns false if it still runs after the timeout. */
  boolean endsWithin(Duration timeout) throws InterruptedException {
    return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Kills the process, and waits until its output has been processed. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
    reader.join();
  }

  /** Shuts the process down gracefully, and waits until it exits. */
  void shutDown() throws IOException, InterruptedException {
    process.outputWriter().close();
    if (!process.waitFor(SHUTDOWN_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      throw new IllegalStateException("the shop does not end");
    }
    reader.join();
    if (process.exitValue() != 0) {
      throw new IllegalStateException("the shop has failed");
    }
  }

  /** The task that each caller thread of the child process runs. */
  @FunctionalInterface
  interface Work {
    void run(OrderingEngine engine, int caller, BooleanSupplier isOpen);
  }

  /** Runs {@code work} on several threads of the current JVM until standard input is closed. */
  static void work(String url, Work work) throws InterruptedException {
    Thread.setDefaultUncaughtExceptionHandler(WorkerProcess::fail);
    try (HikariDataSource pool = SoakFixture.pool(url, WorkerProcess::noteBreak);
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(retryOnStoreFailure(JdbiStore.of(pool)::build))
                .build()) {
      var input = new Thread(WorkerProcess::awaitEndOfInput);
      input.start();
      List<Thread> callers = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        int number = i;
        var caller = new Thread(() -> work.run(engine, number, input::isAlive));
        caller.start();
        callers.add(caller);
      }
      for (Thread caller : callers) {
        caller.join();
      }
    }
  }

  private static void noteBreak(SQLException failure) {
    String state = String.valueOf(failure.getSQLState());
    if (state.startsWith("08") || state.startsWith("57P")) {
      System.out.println(BROKEN);
    }
  }

  private static void awaitEndOfInput() {
    try {
      while (System.in.read() >= 0) {
        // The parent sends no data; only the end of the stream matters.
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static <T> T retryOnStoreFailure(Supplier<T> call) {
    while (true) {
      try {
        return call.get();
      } catch (StoreException | OutcomeUnknownException failure) {
        LockSupport.parkNanos(PAUSE);
      }
    }
  }

  private static void fail(Thread thread, Throwable failure) {
    failure.printStackTrace();
    Runtime.getRuntime().halt(1);
  }
}
