package io.orderingengine.spring.console.internal.operations;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A line chart of the last few minutes, with the newest value shown as a number. */
final class LineChart {
  private static final int HEIGHT = 40;

  private LineChart() {}

  static Html of(PageContext context, Message title, List<Double> values) {
    double last = values.isEmpty() ? 0 : values.get(values.size() - 1);
    double highest = values.stream().mapToDouble(Double::doubleValue).max().orElse(0);
    double scale = (HEIGHT - 2) / Math.max(highest, 1);
    int first = RecentActivity.INTERVALS - values.size();
    String points =
        IntStream.range(0, values.size())
            .mapToObj(i -> point(first + i, HEIGHT - 1 - scale * values.get(i)))
            .collect(Collectors.joining(" "));
    return tag(
        "figure",
        tag("figcaption", context.translate(title)),
        tag("b", number(last)),
        tag(
            "svg",
            Map.of(
                "viewBox",
                "0 0 " + (RecentActivity.INTERVALS - 1) + " " + HEIGHT,
                "preserveAspectRatio",
                "none",
                "aria-hidden",
                "true"),
            tag("polyline", Map.of("points", points))),
        tag("small", context.translate(Message.HIGHEST, number(highest))));
  }

  private static String point(int x, double y) {
    return String.format(Locale.ENGLISH, "%d,%.1f", x, y);
  }

  private static String number(double value) {
    boolean isWhole = value >= 10 || value < .05 || value == Math.rint(value);
    return String.format(Locale.ENGLISH, isWhole ? "%,.0f" : "%,.1f", value);
  }
}
