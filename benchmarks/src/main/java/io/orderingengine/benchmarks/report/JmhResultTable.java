package io.orderingengine.benchmarks.report;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.util.ListStatistics;

/**
 * A text table of JMH results over several rounds. It shows the median, minimum and maximum for
 * each implementation, and the per-round ratio of the first implementation to every other
 * implementation.
 */
public final class JmhResultTable {
  /** One value per round, keyed by metric and then by implementation. */
  private final Map<String, Map<String, List<Double>>> metrics = new LinkedHashMap<>();

  void add(RunResult result) {
    BenchmarkParams params = result.getParams();
    String implementation =
        Objects.requireNonNull(params.getParam("arm"), "the benchmark has no arms");
    String others =
        params.getParamsKeys().stream()
            .filter(name -> !name.equals("arm"))
            .map(name -> (name.equals("address") ? "address=" : "") + params.getParam(name))
            .collect(joining(" "));
    add(others, implementation, result.getPrimaryResult());
    result.getSecondaryResults().values().forEach(metric -> add(others, implementation, metric));
  }

  private void add(String others, String implementation, Result<?> result) {
    String metric = others + " " + result.getLabel() + ", " + result.getScoreUnit();
    add(metric, implementation, result.getScore());
  }

  void add(String metric, String implementation, double value) {
    metrics
        .computeIfAbsent(metric, none -> new LinkedHashMap<>())
        .computeIfAbsent(implementation, none -> new ArrayList<>())
        .add(value);
  }

  @Override
  public String toString() {
    var text = new StringBuilder();
    metrics.forEach(
        (metric, implementations) -> {
          Map<String, List<Double>> columns = withRatios(implementations);
          if (text.isEmpty()) {
            text.append(line("", columns.keySet().stream()));
          }
          text.append(line(metric, columns.values().stream().map(JmhResultTable::summary)));
        });
    return text.toString();
  }

  private static Map<String, List<Double>> withRatios(Map<String, List<Double>> implementations) {
    Map<String, List<Double>> columns = new LinkedHashMap<>(implementations);
    Map.Entry<String, List<Double>> first = implementations.entrySet().iterator().next();
    implementations.forEach(
        (implementation, values) -> {
          if (!implementation.equals(first.getKey())) {
            columns.put(first.getKey() + " / " + implementation, ratios(first.getValue(), values));
          }
        });
    return columns;
  }

  private static List<Double> ratios(List<Double> first, List<Double> other) {
    return IntStream.range(0, other.size()).mapToObj(i -> first.get(i) / other.get(i)).toList();
  }

  private static String line(String metric, Stream<String> cells) {
    return "%-56s%s%n".formatted(metric, cells.map("%24s"::formatted).collect(joining()));
  }

  private static String summary(List<Double> values) {
    var rounds = new ListStatistics(values.stream().mapToDouble(value -> value).toArray());
    return "%s (%s..%s)"
        .formatted(
            number(rounds.getPercentile(50)), number(rounds.getMin()), number(rounds.getMax()));
  }

  private static String number(double value) {
    return (value < 100 ? "%.2f" : "%,.0f").formatted(value);
  }
}
