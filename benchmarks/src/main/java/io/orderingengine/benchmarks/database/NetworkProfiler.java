package io.orderingengine.benchmarks.database;

import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.ScalarResult;

/**
 * A JMH profiler that reports the work of the simulated network, if there is one. The benchmark
 * calls {@link #start} and {@link #stop} itself, so that inserting coupons and verifying rows do
 * not count.
 */
public final class NetworkProfiler implements InternalProfiler {
  private static LatencyProxy.Usage before = LatencyProxy.Usage.read();
  private static LatencyProxy.Usage after = before;

  public static void start() {
    before = LatencyProxy.Usage.read();
  }

  /** Returns the round trips through the simulated network since this JVM has started. */
  public static long roundTrips() {
    return LatencyProxy.Usage.read().requests();
  }

  public static void stop() {
    after = LatencyProxy.Usage.read();
  }

  @Override
  public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {}

  @Override
  public Collection<ScalarResult> afterIteration(
      BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
    LatencyProxy.Usage usage = after.since(before);
    double calls = result.getMetadata().getAllOps();
    return usage.requests() == 0
        ? List.of()
        : List.of(
            new ScalarResult(
                "round trips", usage.requests() / calls, "#/op", AggregationPolicy.AVG),
            new ScalarResult("pause", usage.pauseMicros(), "us", AggregationPolicy.AVG),
            new ScalarResult(
                "proxy CPU", usage.cpuNanos() / 1e3 / calls, "us/op", AggregationPolicy.AVG));
  }

  @Override
  public String getDescription() {
    return "Round trips and processor time of the simulated network";
  }
}
