package io.orderingengine.examples.demos;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.orderingengine.catalog.ProductOption;
import java.io.PrintStream;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Prints the summary of a flash sale. */
record FlashSaleReport(List<ShopperResult> visits, FlashSaleSnapshot rows, PrintStream out) {
  void print(OptionalLong bareUpdates) {
    out.printf("%n%-12s%10s%10s%n", "", "sold", "left");
    for (ProductOption option : rows.product().options()) {
      row(option.value(), rows.sold(option), option.stock());
    }
    row("coupon", rows.issuedCoupons(), rows.coupon().remaining());

    out.printf("%nOrders      %s%n", counts(rows.orders().stream().map(order -> order.state())));
    out.printf(
        "Rejections  %s%n",
        counts(
            visits.stream().flatMap(ShopperResult::rejections).map(rejection -> rejection.code())));
    latency();
    throughput(bareUpdates);
  }

  private void row(String name, long sold, long left) {
    out.printf("%-12s%,10d%,10d%n", name, sold, left);
  }

  private static String counts(Stream<?> names) {
    return names.collect(groupingBy(Object::toString, TreeMap::new, counting())).entrySet().stream()
        .map(count -> "%,d %s".formatted(count.getValue(), count.getKey()))
        .collect(joining(", "));
  }

  private void latency() {
    long[] sorted = accepted().mapToLong(ShopperResult::latency).sorted().toArray();
    out.printf(
        "Latency     median %.1f ms, 99th percentile %.1f ms, maximum %.1f ms%n",
        sorted[sorted.length / 2] / 1e6,
        sorted[sorted.length * 99 / 100] / 1e6,
        sorted[sorted.length - 1] / 1e6);
  }

  /**
   * Prints the number of accepted orders per second, measured until the last order was accepted.
   * Rejections are excluded, because they are cheap and would inflate the rate.
   */
  private void throughput(OptionalLong bareUpdates) {
    long nanos =
        accepted().mapToLong(ShopperResult::end).max().orElseThrow() - visits.get(0).begin();
    double perSecond = accepted().count() * 1e9 / nanos;
    out.printf("Throughput  %,.0f checkouts per second", perSecond);
    if (bareUpdates.isPresent()) {
      out.printf(
          ", %.1f times the rate of plain UPDATEs of one row (%,d)",
          perSecond / bareUpdates.getAsLong(), bareUpdates.getAsLong());
    }
    out.println();
  }

  private Stream<ShopperResult> accepted() {
    return visits.stream().filter(visit -> visit.order().isAccepted());
  }
}
