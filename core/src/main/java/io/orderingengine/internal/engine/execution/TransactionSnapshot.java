package io.orderingengine.internal.engine.execution;

import io.orderingengine.spi.LockingReads;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the snapshot of the application's transaction, and tracks whether the current call has
 * found that snapshot to be stale. Not thread-safe.
 */
final class TransactionSnapshot {
  private static final Set<Table<?>> ORDER_TABLES =
      Set.of(
          Table.ORDERS,
          Table.ORDER_ITEMS,
          Table.PAYMENTS,
          Table.OPEN_PAYMENTS,
          Table.SHIPMENT_ITEMS,
          Table.OUTSIDE_PAYMENTS,
          Table.REPAYMENTS);

  private final CommandContext joined;
  private boolean isLockingReadsCached;
  private @Nullable LockingReads lockingReads;
  private boolean isStale;
  private boolean hasStaleOrder;

  TransactionSnapshot(CommandContext joined) {
    this.joined = joined;
  }

  Rows read(RowKeys keys) {
    return joined.read(keys);
  }

  /**
   * Returns the store's locking reads, or null if it has none. The result is cached, because
   * obtaining it may take a round trip.
   */
  @Nullable LockingReads lockingReads() {
    if (!isLockingReadsCached) {
      lockingReads = joined.store().lockingReads();
      isLockingReadsCached = true;
    }
    return lockingReads;
  }

  /** Records that a row of this table has changed since the snapshot was taken. */
  void markStale(Table<?> table) {
    isStale = true;
    hasStaleOrder |= ORDER_TABLES.contains(table);
  }

  boolean isStale() {
    return isStale;
  }

  /**
   * Returns whether the snapshot might be stale. This is true once a stale row has been found. It
   * is also true if the transaction might have written rows, because the transaction sees the
   * latest version of those rows, which can conceal that other rows are stale.
   */
  boolean mayBeStale() {
    return isStale || (lockingReads != null && lockingReads.mayHaveWritten());
  }

  /**
   * Returns whether an order has changed since the snapshot was taken. The transaction must not
   * write to such an order. Otherwise its next command would see the latest order row with stale
   * payments and refunds, and the optimistic checks would not detect that.
   */
  boolean hasStaleOrder() {
    return hasStaleOrder;
  }
}
