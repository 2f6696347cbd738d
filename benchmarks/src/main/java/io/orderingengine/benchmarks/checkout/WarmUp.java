package io.orderingengine.benchmarks.checkout;

import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.Workload;
import java.lang.management.ManagementFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs a trial's operation until the JIT compiler has optimized its code. JMH's own warm-up has a
 * fixed length, but the implementations need very different times.
 */
final class WarmUp {
  /**
   * The JIT compiler optimizes a method only after several thousand calls, so a low rate can look
   * stable too early.
   */
  private static final int MIN_CALLS = 8_000;

  /**
   * How often the real scenario runs while the compiler is busy, so that its branches are compiled
   * too.
   */
  private static final int REAL_TURN_INTERVAL = 5;

  private static final double MAX_RISE = 1.05;
  private static final double MAX_COMPILING = 0.15;

  private final BenchmarkTrial trial;
  private final BenchmarkOperation operation;

  /** The callers and the length of a turn. */
  record Load(Workload workload, int callers, Duration time) {
    /**
     * Returns a load that warms up sooner, because it has fewer lock waits, and its few callers
     * leave CPU time to the JIT compiler.
     */
    Load lighter(StoreKind store) {
      int most = store == StoreKind.MEMORY ? 1 : 4;
      return new Load(
          Workload.UNIFORM,
          store.hasServer() ? most : Math.min(callers, most),
          Duration.ofMillis(Math.min(time.toMillis(), 1_000)));
    }
  }

  /**
   * The result of a warm-up turn.
   *
   * @param compiling the JIT compilation time, as a fraction of the turn
   */
  record Turn(double calls, double rate, double compiling) {}

  WarmUp(BenchmarkTrial trial, BenchmarkOperation operation) {
    this.trial = trial;
    this.operation = operation;
  }

  /** Warms up for at most {@code limit} turns, and returns whether the rate has become stable. */
  boolean run(StoreKind store, Load load, int limit)
      throws InterruptedException, ExecutionException {
    List<Turn> all = new ArrayList<>();
    List<Turn> real = new ArrayList<>();
    for (int number = 1; number <= limit; number++) {
      boolean isReal = number % REAL_TURN_INTERVAL == 0 || isCompiled(all);
      Turn turn = turn(isReal ? load : load.lighter(store));
      all.add(turn);
      if (isReal) {
        real.add(turn);
        if (isStable(all, real)) {
          return true;
        }
      }
    }
    return false;
  }

  private Turn turn(Load load) throws InterruptedException, ExecutionException {
    trial.prepare(operation, load.workload, load.time);
    var compiler = ManagementFactory.getCompilationMXBean();
    long compiled = compiler.getTotalCompilationTime();
    long start = System.nanoTime();
    long calls = callConcurrently(load.callers, start + load.time.toNanos());
    double millis = (System.nanoTime() - start) / 1e6;
    var turn =
        new Turn(
            (double) calls,
            calls * 1e3 / millis,
            (compiler.getTotalCompilationTime() - compiled) / millis);
    System.out.println("Warm-up with " + load + ": " + turn);
    return turn;
  }

  private long callConcurrently(int callers, long deadline)
      throws InterruptedException, ExecutionException {
    Callable<Long> caller = () -> callUntil(deadline);
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      long calls = 0;
      for (Future<Long> each : threads.invokeAll(Collections.nCopies(callers, caller))) {
        calls += each.get();
      }
      return calls;
    } finally {
      threads.shutdown();
    }
  }

  private long callUntil(long deadline) throws SQLException {
    long calls = 0;
    for (; System.nanoTime() - deadline < 0; calls++) {
      trial.run();
    }
    return calls;
  }

  private static boolean isCompiled(List<Turn> turns) {
    int n = turns.size();
    return n >= 4
        && turns.stream().mapToDouble(Turn::calls).sum() >= MIN_CALLS
        && turns.get(n - 1).compiling + turns.get(n - 2).compiling < 2 * MAX_COMPILING;
  }

  /**
   * Returns whether the JIT compiler is mostly idle, and the scenario's rate has stopped rising.
   *
   * @param all all turns that ran the scenario's code
   * @param real the turns of the scenario itself, because other turns have different rates
   */
  static boolean isStable(List<Turn> all, List<Turn> real) {
    int n = real.size();
    return isCompiled(all)
        && n >= 4
        && real.get(n - 1).rate + real.get(n - 2).rate
            <= MAX_RISE * (real.get(n - 3).rate + real.get(n - 4).rate);
  }
}
