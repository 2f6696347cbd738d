package io.orderingengine.examples.demos;

import io.orderingengine.order.OrderState;
import java.awt.BasicStroke;
import java.awt.Color;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Charts the remaining consoles and coupons, and the number of rejected shoppers, over the course
 * of a flash sale.
 */
final class FlashSaleChart {
  private static final int MAX_POINTS = 1_000;
  private static final Color GREEN = new Color(0x2E, 0x9E, 0x6B);
  private static final Color BLUE = new Color(0x1F, 0x6F, 0xB2);
  private static final Color ORANGE = new Color(0xE0, 0x6C, 0x2B);

  private FlashSaleChart() {}

  static XYChart of(
      FlashSale sale, List<ShopperResult> visits, FlashSaleSnapshot rows, boolean right) {
    var chart = new XYChart(ChartWriter.WIDTH, ChartWriter.HEIGHT);
    ChartWriter.style(chart.getStyler());
    chart.setTitle(
        "%,d consoles, %,d shoppers: %,d sold, %s"
            .formatted(
                sale.stock(),
                sale.shoppers(),
                rows.sold(rows.product().option("console")),
                right ? "none oversold" : "but the check failed"));
    chart.setXAxisTitle("shoppers, in order of arrival");
    draw(
        chart, "coupons left", GREEN, count(visits, sale.coupons(), -1, FlashSaleChart::hasCoupon));
    draw(chart, "consoles left", BLUE, count(visits, sale.stock(), -1, FlashSaleChart::hasConsole));
    draw(chart, "rejected checkouts", ORANGE, count(visits, 0, 1, FlashSaleChart::isRejected));
    return chart;
  }

  private static boolean hasCoupon(ShopperResult visit) {
    return visit.coupon().isAccepted();
  }

  private static boolean hasConsole(ShopperResult visit) {
    return visit.order().fold(order -> order.state() != OrderState.CANCELLED, rejection -> false);
  }

  private static boolean isRejected(ShopperResult visit) {
    return !visit.order().isAccepted();
  }

  /**
   * Returns a running total over {@code visits}. The total starts at {@code begin}, and changes by
   * {@code step} for each visit that matches the predicate.
   */
  private static long[] count(
      List<ShopperResult> visits, long begin, int step, Predicate<ShopperResult> matches) {
    long[] counts = new long[visits.size() + 1];
    counts[0] = begin;
    for (int i = 0; i < visits.size(); i++) {
      counts[i + 1] = counts[i] + (matches.test(visits.get(i)) ? step : 0);
    }
    return counts;
  }

  private static void draw(XYChart chart, String name, Color color, long[] counts) {
    int last = counts.length - 1;
    // XChart puts axis labels at round numbers only if the points are unevenly spaced. A distance
    // that is a multiple of 7 usually achieves this, because the last interval is then shorter.
    int distance = 7 * (1 + last / (7 * MAX_POINTS));
    double[] x =
        IntStream.concat(
                IntStream.range(0, last).filter(i -> i % distance == 0), IntStream.of(last))
            .asDoubleStream()
            .toArray();
    double[] y = DoubleStream.of(x).map(i -> counts[(int) i]).toArray();
    chart
        .addSeries(name, x, y)
        .setMarker(SeriesMarkers.NONE)
        .setLineColor(color)
        .setLineStyle(new BasicStroke(4));
  }
}
