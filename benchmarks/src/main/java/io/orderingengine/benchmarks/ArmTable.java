package io.orderingengine.benchmarks;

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
final class ArmTable {
  /** One value per round, keyed by metric and then by implementation. */
  private final Map<String, Map<String, List<Double>>> figures = new LinkedHashMap<>();

  void add(RunResult result) {
    BenchmarkParams params = result.getParams();
    String arm = Objects.requireNonNull(params.getParam("arm"), "the benchmark has no arms");
    String others =
        params.getParamsKeys().stream()
            .filter(name -> !name.equals("arm"))
            .map(params::getParam)
            .collect(joining(" "));
    add(others, arm, result.getPrimaryResult());
    result.getSecondaryResults().values().forEach(figure -> add(others, arm, figure));
  }

  private void add(String others, String arm, Result<?> result) {
    String figure = others + " " + result.getLabel() + ", " + result.getScoreUnit();
    add(figure, arm, result.getScore());
  }

  void add(String figure, String arm, double value) {
    figures
        .computeIfAbsent(figure, none -> new LinkedHashMap<>())
        .computeIfAbsent(arm, none -> new ArrayList<>())
        .add(value);
  }

  @Override
  public String toString() {
    var text = new StringBuilder();
    figures.forEach(
        (figure, arms) -> {
          Map<String, List<Double>> columns = withRatios(arms);
          if (text.isEmpty()) {
            text.append(line("", columns.keySet().stream()));
          }
          text.append(line(figure, columns.values().stream().map(ArmTable::summary)));
        });
    return text.toString();
  }

  private static Map<String, List<Double>> withRatios(Map<String, List<Double>> arms) {
    Map<String, List<Double>> columns = new LinkedHashMap<>(arms);
    Map.Entry<String, List<Double>> first = arms.entrySet().iterator().next();
    arms.forEach(
        (arm, values) -> {
          if (!arm.equals(first.getKey())) {
            columns.put(first.getKey() + " / " + arm, ratios(first.getValue(), values));
          }
        });
    return columns;
  }

  private static List<Double> ratios(List<Double> first, List<Double> other) {
    return IntStream.range(0, other.size()).mapToObj(i -> first.get(i) / other.get(i)).toList();
  }

  private static String line(String figure, Stream<String> cells) {
    return "%-40s%s%n".formatted(figure, cells.map("%24s"::formatted).collect(joining()));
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
