package io.orderingengine.benchmarks.checkout;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.ScalarResult;

/**
 * A JMH profiler that reports the CPU time per operation for this JVM and for the database. The
 * JVM's time includes the caller threads and garbage collection. The benchmark calls {@link #start}
 * and {@link #stop} itself, because otherwise the last iteration would include the time spent
 * verifying the stored rows.
 */
public final class CpuTimeProfiler implements InternalProfiler {
  private static long own;
  private static long database;

  /**
   * Starts measuring.
   *
   * @param databaseNanos the database's total CPU time so far, or 0 if unknown
   */
  static void start(long databaseNanos) {
    own = -ownNanos();
    database = -databaseNanos;
  }

  static void stop(long databaseNanos) {
    own += ownNanos();
    database += databaseNanos;
  }

  /** Returns the total CPU time of this JVM so far. */
  private static long ownNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  @Override
  public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {}

  @Override
  public Collection<ScalarResult> afterIteration(
      BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
    double operations = result.getMetadata().getAllOps();
    var ownResult = micros("own CPU", own / operations);
    return database == 0
        ? List.of(ownResult)
        : List.of(ownResult, micros("database CPU", database / operations));
  }

  private static ScalarResult micros(String label, double nanos) {
    return new ScalarResult(label, nanos / 1e3, "us/op", AggregationPolicy.AVG);
  }

  @Override
  public String getDescription() {
    return "Processor time of this process and of the database";
  }
}
