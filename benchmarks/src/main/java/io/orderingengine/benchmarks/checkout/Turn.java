package io.orderingengine.benchmarks.checkout;

import io.orderingengine.benchmarks.ProcessorTime;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * A short measurement of one implementation. Each caller makes its next call as soon as the last
 * has returned.
 *
 * @param rate the calls per second
 * @param ownMicros the processor time of this JVM per call
 * @param databaseMicros the processor time of the database per call, or 0 if it runs in this JVM
 * @param compiling the time in which the JIT compiler was working, as a share of the turn
 */
record Turn(long calls, double rate, double ownMicros, double databaseMicros, double compiling) {
  /** The share of a turn that does not count, in which the callers start. */
  private static final int RAMP_UP = 8;

  /**
   * The JIT compiler optimizes a method only after some thousand calls, however stable a slow rate
   * looks.
   */
  private static final int MIN_CALLS = 8_000;

  /** The counters at one moment. */
  private record Reading(long nanos, long calls, long own, long database, long compilerMillis) {
    static Reading of(Trial trial, LongAdder calls) {
      long database = trial.databaseNanos(); // slow, so it comes first
      return new Reading(
          System.nanoTime(),
          calls.sum(),
          ProcessorTime.ownNanos(),
          database,
          ManagementFactory.getCompilationMXBean().getTotalCompilationTime());
    }
  }

  static Turn run(Trial trial, int callers, Duration time)
      throws InterruptedException, ExecutionException {
    var calls = new LongAdder();
    var isOver = new AtomicBoolean();
    Callable<Long> caller =
        () -> {
          long sum = 0;
          while (!isOver.get()) {
            sum += trial.run();
            calls.increment();
          }
          return sum;
        };
    ExecutorService threads = Executors.newFixedThreadPool(callers);
    try {
      List<Future<Long>> running =
          Stream.generate(() -> threads.submit(caller)).limit(callers).toList();
      Thread.sleep(time.toMillis() / RAMP_UP);
      Reading first = Reading.of(trial, calls);
      Thread.sleep(time.toMillis());
      Reading last = Reading.of(trial, calls);
      isOver.set(true);
      for (Future<Long> each : running) {
        each.get();
      }
      return between(first, last);
    } finally {
      isOver.set(true);
      threads.shutdown();
    }
  }

  private static Turn between(Reading first, Reading last) {
    double calls = last.calls - first.calls;
    double seconds = (last.nanos - first.nanos) / 1e9;
    return new Turn(
        last.calls - first.calls,
        calls / seconds,
        (last.own - first.own) / 1e3 / calls,
        (last.database - first.database) / 1e3 / calls,
        (last.compilerMillis - first.compilerMillis) / 1e3 / seconds);
  }

  static boolean hasEnoughCalls(List<Turn> turns) {
    return turns.stream().mapToLong(Turn::calls).sum() >= MIN_CALLS;
  }

  /**
   * Returns whether a warm-up is over: the last two turns were at most 5% faster than the two
   * before, and the JIT compiler was mostly idle in them.
   */
  static boolean isStable(List<Turn> turns) {
    int n = turns.size();
    return n >= 4
        && hasEnoughCalls(turns)
        && turns.get(n - 1).rate + turns.get(n - 2).rate
            <= 1.05 * (turns.get(n - 3).rate + turns.get(n - 4).rate)
        && turns.get(n - 1).compiling + turns.get(n - 2).compiling < 2 * 0.15;
  }
}
