package io.orderingengine.benchmarks.checkout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.ScalarResult;

/**
 * A JMH profiler that relates all calls of an iteration to its elapsed time, and to the CPU time of
 * this JVM and of the database. The JVM's time includes the callers and garbage collection.
 *
 * <p>The benchmark calls {@link #start} and {@link #stop} itself, so that inserting coupons and
 * verifying rows do not count.
 */
public final class IterationProfiler implements InternalProfiler {
  /**
   * The label of the calls per second of all callers together. JMH's primary score adds each
   * thread's own rate instead, which leaves out the wait before the thread's first measured call.
   * That score is too high if callers queue for much of an iteration.
   */
  public static final String TOTAL_RATE = "total rate";

  /** The label of a result that exists only if the fork's warm-up has reached its limit. */
  public static final String COLD = "warm-up limit reached";

  private static boolean isCold;
  private static long elapsed;
  private static long own;
  private static long database;

  /**
   * Starts measuring.
   *
   * @param databaseNanos supplies the database's total CPU time so far, or 0 if unknown
   */
  static void start(LongSupplier databaseNanos) {
    database = -databaseNanos.getAsLong();
    own = -ownNanos();
    elapsed = -System.nanoTime();
  }

  static void stop(LongSupplier databaseNanos) {
    elapsed += System.nanoTime();
    own += ownNanos();
    database += databaseNanos.getAsLong();
  }

  static void markCold() {
    isCold = true;
  }

  private static long ownNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  @Override
  public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {}

  @Override
  public Collection<ScalarResult> afterIteration(
      BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
    double calls = result.getMetadata().getAllOps();
    var rate = new ScalarResult(TOTAL_RATE, calls * 1e9 / elapsed, "ops/s", AggregationPolicy.AVG);
    List<ScalarResult> results = new ArrayList<>(List.of(rate, micros("own CPU", own / calls)));
    if (database != 0) {
      results.add(micros("database CPU", database / calls));
    }
    if (isCold) {
      results.add(new ScalarResult(COLD, 1, "#", AggregationPolicy.MAX));
    }
    return results;
  }

  private static ScalarResult micros(String label, double nanos) {
    return new ScalarResult(label, nanos / 1e3, "us/op", AggregationPolicy.AVG);
  }

  @Override
  public String getDescription() {
    return "Rate of all callers, and processor time of this process and of the database";
  }
}
