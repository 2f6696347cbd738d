package io.orderingengine.benchmarks.report;

import com.google.errorprone.annotations.FormatMethod;
import io.orderingengine.benchmarks.shop.Implementation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;

/** Draws each implementation's rate over a load, as an SVG line chart. */
final class LineChart {
  private static final int WIDTH = 720;
  private static final int LEFT = 70;
  private static final int RIGHT = 590;
  private static final int TOP = 70;
  private static final int BOTTOM = 330;
  private static final int LINE_HEIGHT = 15;

  private final StringBuilder svg = new StringBuilder();
  private final Map<Implementation, List<Point>> lines;
  private final List<Integer> loads;
  private final DoubleUnaryOperator scale;
  private final double highest;

  /** The rate at one load, with the range of its measurements. */
  record Point(int load, double rate, double min, double max) {}

  /** Creates a chart of lines whose points are sorted by load. */
  LineChart(Map<Implementation, List<Point>> lines, DoubleUnaryOperator scale) {
    this.lines = lines;
    this.scale = scale;
    List<Point> all = lines.values().stream().flatMap(List::stream).toList();
    loads = all.stream().map(Point::load).distinct().sorted().toList();
    highest = all.stream().mapToDouble(Point::max).max().orElseThrow();
  }

  private static double lastRate(List<Point> line) {
    return line.get(line.size() - 1).rate();
  }

  String draw(String title, String subtitle, String loadLabel) {
    add(
        "<svg xmlns='http://www.w3.org/2000/svg' width='%s' height='%s' font-family='sans-serif' font-size='13' fill='#5b6577'>",
        WIDTH, BOTTOM + 50);
    add("<rect width='100%%' height='100%%' fill='#fff'/>");
    add("<text x='12' y='24' font-size='15' font-weight='bold' fill='#1d2433'>%s</text>", title);
    add("<text x='12' y='44'>%s</text>", subtitle);
    axes(loadLabel);
    long labelY = 0;
    for (var line :
        lines.entrySet().stream()
            .sorted(Comparator.comparingDouble(each -> -lastRate(each.getValue())))
            .toList()) {
      Implementation each = line.getKey();
      curve(each, line.getValue());
      labelY = Math.max(labelY + LINE_HEIGHT, y(lastRate(line.getValue())) + 4);
      add(
          "<text x='%s' y='%s' font-weight='bold' fill='%s'>%s %s</text>",
          RIGHT + 12,
          labelY,
          colour(each),
          each.isEngine() ? "Engine" : each,
          ReportTables.rounded(lastRate(line.getValue())));
    }
    return svg + "</svg>\n";
  }

  private void axes(String loadLabel) {
    double power = Math.pow(10, Math.floor(Math.log10(highest)));
    double step = highest < 3 * power ? power / 2 : power;
    for (int i = 0; i * step <= highest; i++) {
      add("<path d='M%s %sH%s' stroke='#e1e5eb'/>", LEFT, y(i * step), RIGHT);
      add(
          "<text x='%s' y='%s' text-anchor='end'>%s</text>",
          LEFT - 10, y(i * step) + 4, ReportTables.rounded(i * step));
    }
    for (int load : loads) {
      add("<text x='%s' y='%s' text-anchor='middle'>%s</text>", x(load), BOTTOM + 18, load);
    }
    add(
        "<text x='%s' y='%s' text-anchor='middle'>%s</text>",
        (LEFT + RIGHT) / 2, BOTTOM + 40, loadLabel);
  }

  private void curve(Implementation implementation, List<Point> points) {
    String colour = colour(implementation);
    add(
        "<polyline points='%s' fill='none' stroke='%s' stroke-width='2.5'/>",
        points.stream()
            .map(point -> x(point.load()) + "," + y(point.rate()))
            .collect(Collectors.joining(" ")),
        colour);
    for (Point point : points) {
      add(
          "<path d='M%s %sV%s' stroke='%s'/>",
          x(point.load()), y(point.min()), y(point.max()), colour);
      add("<circle cx='%s' cy='%s' r='4' fill='%s'/>", x(point.load()), y(point.rate()), colour);
    }
  }

  private static String colour(Implementation implementation) {
    return switch (implementation) {
      case OURS -> "#2457d6";
      case JPA, PLAIN_JPA -> "#1f7f5c";
      default -> "#b85c00";
    };
  }

  private long x(int load) {
    int most = Math.max(2, loads.get(loads.size() - 1));
    return LEFT
        + Math.round((RIGHT - LEFT) * scale.applyAsDouble(load) / scale.applyAsDouble(most));
  }

  private long y(double rate) {
    return BOTTOM - Math.round((BOTTOM - TOP) * rate / highest);
  }

  @FormatMethod
  private void add(String element, Object... values) {
    svg.append(element.formatted(values)).append('\n');
  }
}
