package io.orderingengine.jdbi.imports;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the units that are already ordered but still included in the source shop's stock. The
 * engine assumes that ordered units have been subtracted, so without a correction it would sell
 * these units twice. The counts are collected in one pass over the orders.
 */
final class UnsubtractedUnits {
  private final @Nullable StockTaken taken;
  private final Map<Long, Long> byOption = new HashMap<>();

  /**
   * Creates an empty count.
   *
   * @param taken when the source shop subtracts units, or null if the user has not said so
   */
  UnsubtractedUnits(@Nullable StockTaken taken) {
    this.taken = taken;
  }

  /** Adds an order item's unrefunded units. The order must not be cancelled. */
  void add(SourceOrder order, CatalogCopier.CopiedOption option, long units) {
    boolean isUnpaid = order.isUnpaidInSource();
    if (taken == null && (isUnpaid || order.shippedAt() == null) && option.mayIncludeOrderedUnits) {
      order.row().report(ImportProblem.STOCK_TAKEN);
    }
    if ((taken == StockTaken.AT_PAYMENT && isUnpaid)
        || (taken == StockTaken.AT_SHIPMENT && order.shippedAt() == null)) {
      byOption.merge(option.row.id(), units, Long::sum);
    }
  }

  long of(long option) {
    return byOption.getOrDefault(option, 0L);
  }
}
