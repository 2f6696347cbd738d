package io.orderingengine.spring.console.internal.report;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.report.DayTotals;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A bar chart of daily sales. The report's table shows these figures as text. */
final class DailySalesChart {
  private static final int HEIGHT = 100;

  private DailySalesChart() {}

  static Html of(List<DayTotals> days, PageContext context) {
    Money highest =
        days.stream().map(DailySalesChart::sales).max(Comparator.naturalOrder()).orElseThrow();
    return tag(
        "figure",
        Map.of("class", "bars"),
        tag("figcaption", context.translate(Message.SALES_BY_DAY)),
        tag("small", context.translate(Message.HIGHEST, context.format(highest))),
        tag(
            "svg",
            Map.of(
                "viewBox",
                "0 0 " + days.size() + " " + HEIGHT,
                "preserveAspectRatio",
                "none",
                "aria-hidden",
                "true"),
            IntStream.range(0, days.size())
                .mapToObj(i -> bar(i, days.get(i), highest, context))
                .toList()),
        tag("span", days.get(0).date()),
        tag("small", days.get(days.size() - 1).date()));
  }

  private static Html bar(int index, DayTotals day, Money highest, PageContext context) {
    // Round the height up, so that a day with any sales has a visible bar.
    int height =
        (int) Math.ceil((double) sales(day).amount() / Math.max(1, highest.amount()) * HEIGHT);
    return tag(
        "rect",
        Map.of("x", index + ".1", "y", HEIGHT - height, "width", "0.8"),
        Map.of("height", height),
        tag("title", day.date() + ": " + context.format(sales(day))));
  }

  private static Money sales(DayTotals day) {
    return day.totals().sales().total();
  }
}
