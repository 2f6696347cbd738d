package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.OrderItemRow;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Works out which units were returned with a refund. Otherwise the engine would restock them a
 * second time, and oversell.
 */
final class ReturnedUnits {
  private ReturnedUnits() {}

  /** Returns the refund value of these units of the items. */
  static long value(List<OrderItemRow> items, long[] units) {
    return IntStream.range(0, units.length).mapToLong(i -> items.get(i).refundFor(units[i])).sum();
  }

  /**
   * Returns the returned units of each item. These are the units that the shop records; or else all
   * units, if the refund covers them; or else the units of one item, if no other item matches the
   * refund exactly. Any other refund returns no units.
   */
  static long[] of(List<OrderItemRow> items, long[] named, long refund) {
    long[] none = new long[named.length];
    if (refund == 0) {
      return none;
    }
    if (Arrays.stream(named).sum() > 0) {
      return value(items, named) <= refund ? named : none;
    }
    long[] all = items.stream().mapToLong(OrderItemRow::quantity).toArray();
    if (value(items, all) <= refund) {
      return all;
    }
    List<long[]> fitting =
        IntStream.range(0, all.length)
            .mapToObj(i -> only(i, items.get(i), refund, all.length))
            .filter(units -> value(items, units) == refund)
            .toList();
    return fitting.size() == 1 ? fitting.get(0) : none;
  }

  /** Returns the number of units of one item whose value is closest to the refund. */
  private static long[] only(int index, OrderItemRow item, long refund, int items) {
    long[] units = new long[items];
    double each = (double) item.refundFor(item.quantity()) / item.quantity();
    long fitting = each == 0 ? 0 : Math.round(refund / each);
    units[index] = Math.min(item.quantity(), fitting);
    return units;
  }
}
