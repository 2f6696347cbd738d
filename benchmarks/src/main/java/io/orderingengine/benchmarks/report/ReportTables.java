package io.orderingengine.benchmarks.report;

import io.orderingengine.benchmarks.shop.Implementation;
import java.math.BigDecimal;
import java.math.MathContext;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.util.Statistics;

/** Formats the report's tables. */
final class ReportTables {
  private static final Set<Implementation> JPA =
      Set.of(Implementation.JPA, Implementation.PLAIN_JPA);
  private static final Set<Implementation> JDBC = Set.of(Implementation.JDBC, Implementation.MAPS);

  private static final List<Column> COLUMNS =
      List.of(
          new Column("scenario", row -> row.scenario().title()),
          new Column("callers", row -> Integer.toString(row.scenario().callers())),
          new Column("engine, per second", row -> rounded(row.medianRate(Implementation.OURS))),
          Column.of("ratio to JPA", JPA, ReportTables::ratios),
          Column.of("to JDBC", JDBC, ReportTables::ratios),
          Column.of("engine, ms (p50/p99)", Set.of(Implementation.OURS), ReportTables::latency),
          Column.of("JPA, ms", JPA, ReportTables::latency),
          Column.of("JDBC, ms", JDBC, ReportTables::latency));

  private static final String CSV_HEADER =
      "scenario,arm,path,per_second,own_micros,database_micros,round_trips,pause_micros,proxy_micros";
  private static final List<String> CSV_METRICS =
      List.of("own CPU", "database CPU", "round trips", "pause", "proxy CPU");

  private record Column(String title, Function<ScenarioComparison, String> cell) {
    /** Returns a column about whichever of these implementations a row has. */
    static Column of(
        String title,
        Set<Implementation> shown,
        BiFunction<ScenarioComparison, Implementation, String> cell) {
      return new Column(
          title,
          row ->
              row.implementations().stream()
                  .filter(shown::contains)
                  .map(each -> cell.apply(row, each))
                  .findAny()
                  .orElse(""));
    }
  }

  private ReportTables() {}

  /** Returns a Markdown table that is aligned for a terminal. Leaves out empty columns. */
  static String markdown(List<ScenarioComparison> rows) {
    List<StringBuilder> lines =
        Stream.generate(() -> new StringBuilder("|")).limit(rows.size() + 2L).toList();
    for (Column column : COLUMNS) {
      List<String> cells = new ArrayList<>(rows.stream().map(column.cell).toList());
      if (!cells.stream().allMatch(String::isEmpty)) {
        cells.add(0, column.title);
        append(lines, cells, column.equals(COLUMNS.get(0)));
      }
    }
    return String.join("\n", lines) + "\n";
  }

  private static void append(List<StringBuilder> lines, List<String> cells, boolean isText) {
    int width = cells.stream().mapToInt(String::length).max().orElseThrow();
    lines.get(1).append("-".repeat(width + 1)).append(isText ? "-|" : ":|");
    for (int i = 0; i < cells.size(); i++) {
      String cell = cells.get(i);
      String padding = " ".repeat(width - cell.length());
      lines
          .get(i == 0 ? 0 : i + 1)
          .append(' ')
          .append(isText ? cell + padding : padding + cell)
          .append(" |");
    }
  }

  private static String ratios(ScenarioComparison row, Implementation baseline) {
    Statistics ratios = row.ratios(baseline);
    return "%s%s (%s-%s)"
        .formatted(
            baseline == Implementation.MAPS ? "maps: " : "",
            ratio(ratios.getPercentile(50)),
            ratio(ratios.getMin()),
            ratio(ratios.getMax()));
  }

  private static String ratio(double value) {
    return String.format(Locale.ROOT, value < 2 ? "%.2f" : "%.1f", value);
  }

  private static String latency(ScenarioComparison row, Implementation implementation) {
    return rounded(row.latencyMillis(implementation, 50))
        + "/"
        + rounded(row.latencyMillis(implementation, 99));
  }

  /** Rounds to two significant digits, because a third digit would be noise. */
  static String rounded(double value) {
    return new DecimalFormat("#,##0.#####", DecimalFormatSymbols.getInstance(Locale.ENGLISH))
        .format(new BigDecimal(value, new MathContext(2)));
  }

  /** Returns the lines of a CSV file with every fork, and its costs per call. */
  static List<String> csv(List<ScenarioComparison> rows) {
    List<String> lines = new ArrayList<>(List.of(CSV_HEADER));
    for (ScenarioComparison row : rows) {
      for (Implementation implementation : row.implementations()) {
        IntStream.range(0, row.rates(implementation).length)
            .forEach(round -> lines.add(csv(row, implementation, round)));
      }
    }
    return lines;
  }

  private static String csv(ScenarioComparison row, Implementation implementation, int round) {
    String figures =
        Stream.concat(
                Stream.of(row.rates(implementation)[round]),
                CSV_METRICS.stream().map(label -> row.profiled(implementation, label, round)))
            .map(figure -> String.format(Locale.ROOT, "%.1f", figure))
            .collect(Collectors.joining(","));
    return String.join(
        ",",
        row.scenario().name(),
        implementation.name(),
        row.scenario().work().operation.name(),
        figures);
  }
}
