package io.orderingengine.jdbi.imports;

import io.orderingengine.order.OrderStatus;
import java.util.HashMap;
import java.util.Map;

/**
 * The units of live orders that the old shop's stock still includes. The engine takes stock when an
 * order is placed, so it would sell these units twice. Filled by one pass over the orders.
 */
final class OpenUnits {
  private final StockTaken taken;
  private final Map<Long, Long> byOption = new HashMap<>();
  private long unpaid;

  OpenUnits(StockTaken taken) {
    this.taken = taken;
  }

  /** Counts the unrefunded units of an item of a live order. */
  void add(OldOrder order, long option, long units) {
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

  /** Returns the units of all unpaid orders, whether or not the stock includes them. */
  long unpaid() {
    return unpaid;
  }
}
