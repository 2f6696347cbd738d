package io.orderingengine.benchmarks.checkout;

import io.orderingengine.benchmarks.checkout.Scenario.Contestant;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.openjdk.jmh.util.ListStatistics;
import org.openjdk.jmh.util.Statistics;

/**
 * The rates of the engine and of one baseline, round by round.
 *
 * @param ours the engine's calls per second
 * @param theirs the baseline's calls per second, in the same rounds
 */
record Comparison(Scenario scenario, Contestant baseline, List<Double> ours, List<Double> theirs) {
  static final String HEADER = "scenario,arm,path,per_second,own_micros,database_micros";

  /** Returns a line of the file with all turns. */
  static String line(Scenario scenario, Contestant contestant, Turn turn) {
    return prefix(scenario, contestant)
        + String.format(
            Locale.ROOT, "%.1f,%.1f,%.1f", turn.rate(), turn.ownMicros(), turn.databaseMicros());
  }

  private static String prefix(Scenario scenario, Contestant contestant) {
    return scenario.name() + "," + contestant.arm() + "," + contestant.path() + ",";
  }

  static List<Comparison> of(List<Scenario> scenarios, List<String> lines) {
    return scenarios.stream()
        .flatMap(
            scenario ->
                scenario.contestants().stream()
                    .skip(1)
                    .map(
                        baseline ->
                            new Comparison(
                                scenario,
                                baseline,
                                rates(scenario, scenario.contestants().get(0), lines),
                                rates(scenario, baseline, lines))))
        .toList();
  }

  private static List<Double> rates(Scenario scenario, Contestant contestant, List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith(prefix(scenario, contestant)))
        .map(line -> Double.valueOf(line.split(",", -1)[3]))
        .toList();
  }

  /** Returns the ratios of the rates within each round. */
  Statistics ratios() {
    return new ListStatistics(
        IntStream.range(0, ours.size())
            .mapToDouble(round -> ours.get(round) / theirs.get(round))
            .toArray());
  }

  static String ratio(double value) {
    return String.format(Locale.ROOT, value < 2 ? "%.2f" : "%.1f", value);
  }

  /** Returns a Markdown table. */
  static String table(List<Comparison> comparisons) {
    return comparisons.stream()
        .map(Comparison::row)
        .collect(
            Collectors.joining(
                "",
                """
            | scenario | callers | engine, per second | baseline | per second | ratio | range |
            |---|--:|--:|---|--:|--:|--:|
            """,
                ""));
  }

  private String row() {
    Statistics ratios = ratios();
    return "| %s | %s | %s | %s | %s | **%s** | %s to %s |\n"
        .formatted(
            scenario.title(),
            scenario.callers(),
            rate(ours),
            baseline.label(),
            rate(theirs),
            ratio(ratios.getPercentile(50)),
            ratio(ratios.getMin()),
            ratio(ratios.getMax()));
  }

  /** Returns the median with two significant digits, because a third would be noise. */
  private static String rate(List<Double> rates) {
    double median =
        new ListStatistics(rates.stream().mapToDouble(rate -> rate).toArray()).getPercentile(50);
    return String.format(Locale.ENGLISH, "%,.0f", new BigDecimal(median, new MathContext(2)));
  }
}
