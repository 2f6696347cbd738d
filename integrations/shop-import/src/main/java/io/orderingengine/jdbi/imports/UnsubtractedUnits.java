package io.orderingengine.jdbi.imports;

import io.orderingengine.order.OrderStatus;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the units that are already ordered but still included in the source shop's stock. The
 * engine assumes that ordered units have been subtracted, so without a correction it would sell
 * these units twice. The counts are collected in one pass over the orders.
 */
final class UnsubtractedUnits {
  private final StockTaken taken;
  private final Map<Long, Long> byOption = new HashMap<>();
  private long unpaid;

  UnsubtractedUnits(StockTaken taken) {
    this.taken = taken;
  }

  /** Adds an order item's unrefunded units. The order must not be cancelled. */
  void add(SourceOrder order, long option, long units) {
    boolean isUnpaid = order.status() == OrderStatus.PLACED;
    unpaid += isUnpaid ? units : 0;
    boolean isInStock =
        switch (taken) {
          case AT_ORDER -> false;
          case AT_PAYMENT -> isUnpaid;
          case AT_SHIPMENT -> order.shippedAt() == null;
        };
    if (isInStock) {
      byOption.merge(option, units, Long::sum);
    }
  }

  long of(long option) {
    return byOption.getOrDefault(option, 0L);
  }

  /**
   * Returns the number of units in all unpaid orders, whether or not the source shop has subtracted
   * them from its stock.
   */
  long unpaid() {
    return unpaid;
  }
}
