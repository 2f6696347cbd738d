package io.orderingengine.internal.engine.execution;

import io.orderingengine.internal.engine.command.RowsWithSnapshot;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.LockingReads;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a command reads. They come from the transaction's snapshot at first, and can be
 * refreshed with locking reads. Each refresh method skips rows that are already locked, and returns
 * whether any row has changed. Not thread-safe.
 *
 * <p>Commands rarely update users, settings or coupon campaigns, so these rows are locked only if
 * they are known to be stale. Locking reads follow docs/integrations/transactions.md#lock-order.
 */
final class RefreshableRows implements RowsWithSnapshot {
  private static final Set<Table<?>> READ_ONLY_TABLES = Set.of(Table.USERS, Table.SETTINGS);

  private final TransactionSnapshot snapshot;
  private final RowKeys keys;
  private final Rows snapshotRows;

  /**
   * The refreshed rows, keyed by {@link Id} or {@link UniqueKey}. They take precedence over the
   * snapshot.
   */
  private final Map<Object, Rows> refreshed = new HashMap<>(0);

  private record Id(Table<?> table, long id) {}

  RefreshableRows(TransactionSnapshot snapshot, RowKeys keys) {
    this.snapshot = snapshot;
    this.keys = keys;
    snapshotRows = snapshot.read(keys);
  }

  @Override
  public <R extends Row> @Nullable R find(Table<R> table, long id) {
    return refreshed.getOrDefault(new Id(table, id), snapshotRows).find(table, id);
  }

  @Override
  public <R> @Nullable R find(UniqueKey<R> key) {
    return refreshed.getOrDefault(key, snapshotRows).find(key);
  }

  @Override
  public Rows snapshot() {
    return snapshotRows;
  }

  private boolean isLatest(UniqueKey<?> key) {
    return refreshed.containsKey(key);
  }

  /** Returns whether any row was read with a lock. */
  boolean hasLockedRows() {
    return !refreshed.isEmpty();
  }

  /**
   * Refreshes the rows that the command requested. Skips unique keys that have no row in the
   * snapshot.
   */
  boolean refreshKnown() {
    RowKeys.Builder wanted = RowKeys.builder();
    keys.uniqueKeys().stream().filter(key -> find(key) != null).forEach(key -> add(key, wanted));
    for (Table<? extends Row> table : keys.tables()) {
      for (long id : keys.ids(table).toArray()) {
        if (!READ_ONLY_TABLES.contains(table)
            || (find(table, id) == null && !isOnlyMarked(table))) {
          add(table, id, wanted);
        }
      }
    }
    return refresh(wanted.build());
  }

  /**
   * Returns whether a command reads this row only to insert it if it is missing. The commit
   * tolerates a row that is newer than the snapshot, and locking the gap could deadlock.
   */
  private static boolean isOnlyMarked(Table<?> table) {
    return table == Table.SETTINGS;
  }

  /**
   * Refreshes all rows that the command requested by unique key. Reading a key that has no row
   * takes a gap lock.
   */
  boolean refreshUniqueKeys() {
    RowKeys.Builder wanted = RowKeys.builder();
    keys.uniqueKeys().forEach(key -> add(key, wanted));
    return refresh(wanted.build());
  }

  /** Refreshes the rows that {@code changes} updates. These rows exist, so no gap lock is taken. */
  boolean refreshUpdated(Changes changes) {
    RowKeys.Builder wanted = RowKeys.builder();
    changes.updated().forEach(table -> addUpdated(table, changes, wanted));
    return refresh(wanted.build());
  }

  private <R extends Row> void addUpdated(Table<R> table, Changes changes, RowKeys.Builder wanted) {
    for (Changes.Update<R> update : changes.updates(table)) {
      UniqueKey<R> key = table.keyOf(update.before());
      if (keys.ids(table).indexOf(update.before().id()) >= 0) {
        add(table, update.before().id(), wanted);
      }
      if (key != null && keys.uniqueKeys().contains(key)) {
        add(key, wanted);
      }
    }
  }

  private void add(Table<? extends Row> table, long id, RowKeys.Builder wanted) {
    if (!refreshed.containsKey(new Id(table, id))) {
      wanted.row(table, id);
    }
  }

  private void add(UniqueKey<?> key, RowKeys.Builder wanted) {
    if (!isLatest(key)) {
      wanted.row(key);
    }
  }

  private boolean refresh(RowKeys wanted) {
    LockingReads reads = wanted.size() == 0 ? null : snapshot.lockingReads();
    if (reads == null) {
      return false;
    }
    lockUsersToChange(wanted, reads);
    Rows latest = reads.read(wanted);
    boolean hasChanged = false;
    for (Table<? extends Row> table : wanted.tables()) {
      for (long id : wanted.ids(table).toArray()) {
        Row stale = find(table, id);
        Row row = latest.find(table, id);
        hasChanged |= compare(table, stale, row);
        refreshed.put(new Id(table, id), latest);
        if (row instanceof IssuedCouponRow issued && !issued.equals(stale)) {
          readCoupon(issued, reads);
        }
      }
    }
    for (UniqueKey<?> key : wanted.uniqueKeys()) {
      hasChanged |= compare(key.table(), find(key), latest.find(key));
      refreshed.put(key, latest);
    }
    return hasChanged;
  }

  /**
   * Locks the user exclusively if the command is about nothing else. {@link LockingReads#read} may
   * take a shared lock, and two commands that both upgrade that lock would deadlock.
   */
  private void lockUsersToChange(RowKeys wanted, LockingReads reads) {
    if (keys.tables().size() == 1) {
      for (long id : wanted.ids(Table.USERS).toArray()) {
        var unused = reads.queries().find(Table.USERS, id);
      }
    }
  }

  private boolean compare(Table<?> table, @Nullable Object stale, @Nullable Object latest) {
    boolean hasChanged = !Objects.equals(stale, latest);
    if (hasChanged) {
      snapshot.markStale(table);
    }
    return hasChanged;
  }

  /**
   * Reads the campaign of an issued coupon. Uses a locking read only if the snapshot is clearly
   * stale: the campaign is missing, or the campaign ends before the issued coupon expires.
   */
  private void readCoupon(IssuedCouponRow issued, LockingReads reads) {
    RowKeys key = RowKeys.builder().row(Table.COUPONS, issued.couponId()).build();
    refreshed.computeIfAbsent(
        new Id(Table.COUPONS, issued.couponId()),
        unread -> {
          Rows rows = snapshot.read(key);
          CouponRow coupon = rows.find(Table.COUPONS, issued.couponId());
          Instant end = coupon == null ? Instant.MIN : coupon.usableUntil();
          return end != null && end.isBefore(issued.expiredAt()) ? reads.read(key) : rows;
        });
  }
}
