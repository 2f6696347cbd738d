package io.orderingengine.examples.demos;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingDouble;

import java.awt.Color;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.knowm.xchart.CategoryChart;

/** Charts the replayed sales per day, or per month if there are too many days. */
final class InvoiceSalesChart {
  private static final int MAX_DAYS = 45;

  private InvoiceSalesChart() {}

  static CategoryChart of(List<InvoiceLine> sales, BigDecimal total) {
    SortedMap<LocalDate, Double> days = sum(sales, day -> day);
    boolean byDay = days.size() <= MAX_DAYS;
    SortedMap<LocalDate, Double> sums = byDay ? days : sum(sales, day -> day.withDayOfMonth(1));
    var label = DateTimeFormatter.ofPattern(byDay ? "d MMM" : "MMM yyyy");

    var chart = new CategoryChart(ChartWriter.WIDTH, ChartWriter.HEIGHT);
    ChartWriter.style(chart.getStyler());
    chart.getStyler().setLegendVisible(false);
    long invoices = sales.stream().map(InvoiceLine::invoice).distinct().count();
    chart.setTitle(
        "Sales by %s: %,.2f on %,d invoices".formatted(byDay ? "day" : "month", total, invoices));
    chart
        .addSeries(
            "sales",
            sums.keySet().stream().map(label::format).toList(),
            new ArrayList<>(sums.values()))
        .setFillColor(new Color(0x1F, 0x6F, 0xB2));
    return chart;
  }

  private static SortedMap<LocalDate, Double> sum(
      List<InvoiceLine> sales, UnaryOperator<LocalDate> period) {
    return sales.stream()
        .collect(
            groupingBy(
                sale -> period.apply(sale.date()),
                TreeMap::new,
                summingDouble(sale -> sale.total().doubleValue())));
  }
}
