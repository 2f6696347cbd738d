package io.orderingengine.benchmarks;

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
 * Reports the processor time of an operation: in this process, with its callers and garbage
 * collection, and in the database's. The benchmark says when it starts and stops, because for JMH
 * the last iteration includes the checks after it.
 */
public final class ProcessorTime implements InternalProfiler {
  private static long own;
  private static long database;

  /**
   * Starts to count.
   *
   * @param databaseNanos the processor time of the database so far; 0 if unknown
   */
  public static void start(long databaseNanos) {
    own = -ownNanos();
    database = -databaseNanos;
  }

  public static void stop(long databaseNanos) {
    own += ownNanos();
    database += databaseNanos;
  }

  /** Returns the processor time of this JVM so far. */
  public static long ownNanos() {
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
