package io.orderingengine.benchmarks.report;

import io.orderingengine.benchmarks.shop.Implementation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Draws each implementation's throughput over the number of callers, as an SVG line chart. */
final class ThroughputChart {
  private ThroughputChart() {}

  /** Draws the first scenario, and those that differ from it only in their callers. */
  static String of(List<ScenarioComparison> all) {
    BenchmarkScenario first = all.get(0).scenario();
    List<ScenarioComparison> points =
        all.stream()
            .filter(
                each ->
                    each.scenario().setup().equals(first.setup())
                        && each.scenario().work() == first.work())
            .sorted(Comparator.comparingInt(each -> each.scenario().callers()))
            .toList();
    ScenarioComparison last = points.get(points.size() - 1);
    Map<Implementation, List<LineChart.Point>> lines = new LinkedHashMap<>();
    for (Implementation each : last.implementations()) {
      lines.put(each, points.stream().map(result -> point(result, each)).toList());
    }
    return new LineChart(lines, Math::log)
        .draw(
            last.scenario().title() + ": calls per second",
            "%sMedian and range of %s JMH forks"
                .formatted(
                    first.work().hasAddress() ? "Every order stores an address. " : "",
                    last.rates(Implementation.OURS).length),
            "concurrent callers (logarithmic)");
  }

  private static LineChart.Point point(ScenarioComparison result, Implementation implementation) {
    var rates = Arrays.stream(result.rates(implementation)).summaryStatistics();
    return new LineChart.Point(
        result.scenario().callers(),
        result.medianRate(implementation),
        rates.getMin(),
        rates.getMax());
  }
}
