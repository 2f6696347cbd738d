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
   * Returns the number of returned units of each item, using the first of these rules that applies:
   *
   * <ol>
   *   <li>If the source shop records returned units, that record is used. If the refund is less
   *       than the value of those units, however, no units count as returned.
   *   <li>If the refund covers the value of all units, all units count as returned.
   *   <li>If the refund equals the value of some units of exactly one item, those units count as
   *       returned.
   *   <li>Otherwise no units count as returned.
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
   * Returns the returned units per item, assuming that only the item at {@code index} was returned.
   * That item's unit count is chosen so that the value of the units is closest to the refund.
   */
  private static long[] only(int index, OrderItemRow item, long refund, int items) {
    long[] units = new long[items];
    double each = (double) item.refundFor(item.quantity()) / item.quantity();
    long fitting = each == 0 ? 0 : Math.round(refund / each);
    units[index] = Math.min(item.quantity(), fitting);
    return units;
  }
}
