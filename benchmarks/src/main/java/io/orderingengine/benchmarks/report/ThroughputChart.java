package io.orderingengine.benchmarks.report;

import com.google.errorprone.annotations.FormatMethod;
import io.orderingengine.benchmarks.shop.Implementation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Draws each implementation's throughput over the number of callers, as an SVG line chart. */
final class ThroughputChart {
  private static final int WIDTH = 720;
  private static final int LEFT = 70;
  private static final int RIGHT = 590;
  private static final int TOP = 70;
  private static final int BOTTOM = 330;
  private static final int LINE_HEIGHT = 15;

  private final StringBuilder svg = new StringBuilder();
  private final List<ScenarioComparison> points;
  private final double highest;

  private ThroughputChart(List<ScenarioComparison> points) {
    this.points = points;
    highest =
        points.stream()
            .flatMapToDouble(
                point ->
                    point.implementations().stream()
                        .map(point::rates)
                        .flatMapToDouble(Arrays::stream))
            .max()
            .orElseThrow();
  }

  /** Draws the first scenario, and those that differ from it only in their callers. */
  static String of(List<ScenarioComparison> all) {
    BenchmarkScenario first = all.get(0).scenario();
    return new ThroughputChart(
            all.stream()
                .filter(
                    each ->
                        each.scenario().setup().equals(first.setup())
                            && each.scenario().work() == first.work())
                .sorted(Comparator.comparingInt(each -> each.scenario().callers()))
                .toList())
        .draw();
  }

  private String draw() {
    ScenarioComparison last = points.get(points.size() - 1);
    add(
        "<svg xmlns='http://www.w3.org/2000/svg' width='%s' height='%s' font-family='sans-serif' font-size='13' fill='#5b6577'>",
        WIDTH, BOTTOM + 50);
    add("<rect width='100%%' height='100%%' fill='#fff'/>");
    add(
        "<text x='12' y='24' font-size='15' font-weight='bold' fill='#1d2433'>%s: calls per second</text>",
        last.scenario().title());
    add(
        "<text x='12' y='44'>%sMedian and range of %s JMH forks</text>",
        last.scenario().work().hasAddress() ? "Every order stores an address. " : "",
        last.rates(Implementation.OURS).length);
    axes();
    long labelY = 0;
    for (Implementation each :
        last.implementations().stream()
            .sorted(Comparator.comparingDouble(last::medianRate).reversed())
            .toList()) {
      curve(each);
      labelY = Math.max(labelY + LINE_HEIGHT, y(last.medianRate(each)) + 4);
      add(
          "<text x='%s' y='%s' font-weight='bold' fill='%s'>%s %s</text>",
          RIGHT + 12,
          labelY,
          colour(each),
          each.isEngine() ? "Engine" : each,
          ReportTables.rounded(last.medianRate(each)));
    }
    return svg + "</svg>\n";
  }

  private void axes() {
    double power = Math.pow(10, Math.floor(Math.log10(highest)));
    double step = highest < 3 * power ? power / 2 : power;
    for (int i = 0; i * step <= highest; i++) {
      add("<path d='M%s %sH%s' stroke='#e1e5eb'/>", LEFT, y(i * step), RIGHT);
      add(
          "<text x='%s' y='%s' text-anchor='end'>%s</text>",
          LEFT - 10, y(i * step) + 4, ReportTables.rounded(i * step));
    }
    for (ScenarioComparison point : points) {
      add(
          "<text x='%s' y='%s' text-anchor='middle'>%s</text>",
          x(point), BOTTOM + 18, point.scenario().callers());
    }
    add(
        "<text x='%s' y='%s' text-anchor='middle'>concurrent callers (logarithmic)</text>",
        (LEFT + RIGHT) / 2, BOTTOM + 40);
  }

  private void curve(Implementation implementation) {
    String colour = colour(implementation);
    add(
        "<polyline points='%s' fill='none' stroke='%s' stroke-width='2.5'/>",
        points.stream()
            .map(point -> x(point) + "," + y(point.medianRate(implementation)))
            .collect(Collectors.joining(" ")),
        colour);
    for (ScenarioComparison point : points) {
      var rates = Arrays.stream(point.rates(implementation)).summaryStatistics();
      add(
          "<path d='M%s %sV%s' stroke='%s'/>",
          x(point), y(rates.getMin()), y(rates.getMax()), colour);
      add(
          "<circle cx='%s' cy='%s' r='4' fill='%s'/>",
          x(point), y(point.medianRate(implementation)), colour);
    }
  }

  private static String colour(Implementation implementation) {
    return switch (implementation) {
      case OURS -> "#2457d6";
      case JPA, PLAIN_JPA -> "#1f7f5c";
      default -> "#b85c00";
    };
  }

  private long x(ScenarioComparison point) {
    int most = Math.max(2, points.get(points.size() - 1).scenario().callers());
    return LEFT
        + Math.round((RIGHT - LEFT) * Math.log(point.scenario().callers()) / Math.log(most));
  }

  private long y(double rate) {
    return BOTTOM - Math.round((BOTTOM - TOP) * rate / highest);
  }

  @FormatMethod
  private void add(String element, Object... values) {
    svg.append(element.formatted(values)).append('\n');
  }
}
