package io.orderingengine.benchmarks.report;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.orderingengine.benchmarks.checkout.IterationProfiler;
import io.orderingengine.benchmarks.shop.Implementation;
import java.util.List;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.util.ListStatistics;
import org.openjdk.jmh.util.Statistics;

/**
 * The measurements of the engine and its baselines in one scenario.
 *
 * @param results JMH's JSON objects, one per implementation and mode
 */
record ScenarioComparison(BenchmarkScenario scenario, List<JsonObject> results) {
  List<Implementation> implementations() {
    return scenario.setup().implementations();
  }

  /** Returns an implementation's calls per second in each round. */
  double[] rates(Implementation implementation) {
    return rounds(profilers(implementation).getAsJsonObject(IterationProfiler.TOTAL_RATE));
  }

  double medianRate(Implementation implementation) {
    return new ListStatistics(rates(implementation)).getPercentile(50);
  }

  /** Returns the engine's throughput divided by the baseline's, with one ratio per round. */
  Statistics ratios(Implementation baseline) {
    double[] ours = rates(Implementation.OURS);
    double[] theirs = rates(baseline);
    return new ListStatistics(
        IntStream.range(0, ours.length)
            .mapToDouble(round -> ours[round] / theirs[round])
            .toArray());
  }

  double latencyMillis(Implementation implementation, int percentile) {
    return result(implementation, Mode.SampleTime)
        .getAsJsonObject("primaryMetric")
        .getAsJsonObject("scorePercentiles")
        .get(percentile + ".0")
        .getAsDouble();
  }

  /**
   * Returns a profiler's figure in a round, or 0 unless the profiler reported it in every round.
   */
  double profiled(Implementation implementation, String label, int round) {
    JsonObject metric = profilers(implementation).getAsJsonObject(label);
    return metric == null || rounds(metric).length < rates(implementation).length
        ? 0
        : rounds(metric)[round];
  }

  private JsonObject profilers(Implementation implementation) {
    return result(implementation, Mode.Throughput).getAsJsonObject("secondaryMetrics");
  }

  private static double[] rounds(JsonObject metric) {
    return metric.getAsJsonArray("rawData").asList().stream()
        .flatMap(round -> round.getAsJsonArray().asList().stream())
        .mapToDouble(JsonElement::getAsDouble)
        .toArray();
  }

  private JsonObject result(Implementation implementation, Mode mode) {
    String arm = JmhTurns.parameter(implementation);
    return results.stream()
        .filter(each -> each.get("mode").getAsString().equals(mode.shortLabel()))
        .filter(each -> each.getAsJsonObject("params").get("arm").getAsString().equals(arm))
        .findAny()
        .orElseThrow();
  }
}
