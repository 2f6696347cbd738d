package io.orderingengine.benchmarks.report;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.orderingengine.benchmarks.checkout.IterationProfiler;
import io.orderingengine.benchmarks.shop.Implementation;
import java.util.List;
import java.util.stream.IntStream;
import org.openjdk.jmh.util.ListStatistics;
import org.openjdk.jmh.util.Statistics;

/**
 * The measurements of the engine and its baselines in one scenario.
 *
 * @param results JMH's JSON objects, one per implementation
 */
record ScenarioComparison(BenchmarkScenario scenario, List<JsonObject> results) {
  List<Implementation> implementations() {
    return scenario.setup().implementations();
  }

  /** Returns an implementation's calls per second in each fork. */
  double[] rates(Implementation implementation) {
    return forks(profilers(implementation).getAsJsonObject(IterationProfiler.TOTAL_RATE));
  }

  double medianRate(Implementation implementation) {
    return new ListStatistics(rates(implementation)).getPercentile(50);
  }

  /**
   * Returns the engine's throughput divided by the baseline's, with one ratio per round of forks.
   */
  Statistics ratios(Implementation baseline) {
    double[] ours = rates(Implementation.OURS);
    double[] theirs = rates(baseline);
    return new ListStatistics(
        IntStream.range(0, ours.length)
            .mapToDouble(round -> ours[round] / theirs[round])
            .toArray());
  }

  double latencyMillis(Implementation implementation, int percentile) {
    return result(implementation)
        .getAsJsonObject("primaryMetric")
        .getAsJsonObject("scorePercentiles")
        .get(percentile + ".0")
        .getAsDouble();
  }

  /** Returns a profiler's figure in a fork, or 0 unless the profiler reported it in every fork. */
  double profiled(Implementation implementation, String label, int fork) {
    JsonObject metric = profilers(implementation).getAsJsonObject(label);
    return metric == null || forks(metric).length < rates(implementation).length
        ? 0
        : forks(metric)[fork];
  }

  private JsonObject profilers(Implementation implementation) {
    return result(implementation).getAsJsonObject("secondaryMetrics");
  }

  /** Returns the mean of each fork's iterations. */
  private static double[] forks(JsonObject metric) {
    return metric.getAsJsonArray("rawData").asList().stream()
        .map(fork -> fork.getAsJsonArray().asList().stream().mapToDouble(JsonElement::getAsDouble))
        .mapToDouble(iterations -> iterations.average().orElseThrow())
        .toArray();
  }

  private JsonObject result(Implementation implementation) {
    String arm = ScenarioRunner.parameter(implementation);
    return results.stream()
        .filter(each -> each.getAsJsonObject("params").get("arm").getAsString().equals(arm))
        .findAny()
        .orElseThrow();
  }
}
