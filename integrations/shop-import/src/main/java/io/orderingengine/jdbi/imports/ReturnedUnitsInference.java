package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.OrderItemRow;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Infers which units were returned with a refund. Without this information, the engine could
 * restock those units a second time and oversell.
 */
final class ReturnedUnitsInference {
  private ReturnedUnitsInference() {}

  /** Returns the refund value of the given number of units of each item. */
  static long value(List<OrderItemRow> items, long[] units) {
    return IntStream.range(0, units.length).mapToLong(i -> items.get(i).refundFor(units[i])).sum();
  }

  /**
   * Returns the number of returned units of each item. The first rule that applies decides:
   *
   * <ol>
   *   <li>If the source shop records returned units, they are used, provided that the refund covers
   *       them.
   *   <li>If the refund covers all units, all units were returned.
   *   <li>If the refund exactly matches units of only one item, those units were returned.
   *   <li>Otherwise no units were returned.
   * </ol>
   */
  static long[] of(List<OrderItemRow> items, long[] recorded, long refund) {
    long[] none = new long[recorded.length];
    if (refund == 0) {
      return none;
    }
    if (Arrays.stream(recorded).sum() > 0) {
      return value(items, recorded) <= refund ? recorded : none;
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

  /**
   * Returns an array of unit counts in which only the item at {@code index} has units. Its count is
   * the number of units whose value is closest to the refund.
   */
  private static long[] only(int index, OrderItemRow item, long refund, int items) {
    long[] units = new long[items];
    double each = (double) item.refundFor(item.quantity()) / item.quantity();
    long fitting = each == 0 ? 0 : Math.round(refund / each);
    units[index] = Math.min(item.quantity(), fitting);
    return units;
  }
}
