package io.orderingengine.internal.execution;

import io.orderingengine.spi.LockingReads;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot of the application's transaction, and what one call has found to be stale in it.
 * Used by one thread.
 */
final class TransactionSnapshot {
  private static final Set<Table<?>> PARTS_OF_ORDERS =
      Set.of(
          Table.ORDERS,
          Table.ORDER_ITEMS,
          Table.PAYMENTS,
          Table.OPEN_PAYMENTS,
          Table.SHIPMENT_ITEMS,
          Table.OUTSIDE_PAYMENTS,
          Table.REPAYMENTS);

  private final OrderingStore joined;
  private boolean hasAsked;
  private @Nullable LockingReads lockingReads;
  private boolean isStale;
  private boolean hasStaleOrder;

  TransactionSnapshot(OrderingStore joined) {
    this.joined = joined;
  }

  Rows read(RowKeys keys) {
    return joined.read(keys);
  }

  /** Returns the store's locking reads. It asks only once, because that may take a round trip. */
  @Nullable LockingReads lockingReads() {
    if (!hasAsked) {
      lockingReads = joined.lockingReads();
      hasAsked = true;
    }
    return lockingReads;
  }

  /** Records that a row of this table has changed since the snapshot was taken. */
  void markStale(Table<?> table) {
    isStale = true;
    hasStaleOrder |= PARTS_OF_ORDERS.contains(table);
  }

  boolean isStale() {
    return isStale;
  }

  /** Returns whether a row has changed, or the transaction's own writes could hide that. */
  boolean mayBeStale() {
    return isStale || (lockingReads != null && lockingReads.mayHaveWritten());
  }

  /**
   * Returns whether an order has changed since the snapshot was taken. The transaction must not
   * write to it: its next command would see the order's latest version with the payments and
   * refunds of the snapshot, and no guard would fail.
   */
  boolean hasStaleOrder() {
    return hasStaleOrder;
  }
}
