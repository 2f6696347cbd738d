package io.orderingengine.contract.races;

import io.orderingengine.contract.storage.MutableColumn;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Changes.Update;
import io.orderingengine.spi.Column.Kind;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * Seeded bug: skips the optimistic checks (guards), so that an update can overwrite a concurrent
 * change. This is the classic lost update.
 */
public final class GuardSkippingStore extends SeededBugStore {
  private final Predicate<MutableColumn<?>> isSkipped;
  private final ReentrantLock commitLock = new ReentrantLock();

  /**
   * The last value written to each timestamp column, keyed by column and row id. Reads use this
   * map, because the delegate never moves a timestamp backwards and would therefore hide the seeded
   * bug.
   */
  private final Map<List<Object>, Object> lastWrittenTimes = new ConcurrentHashMap<>();

  /** Creates a store that skips the guards of all columns. */
  public GuardSkippingStore(OrderingStore store) {
    this(store, any -> true);
  }

  /** Creates a store that skips the guards of the matching columns only. */
  public GuardSkippingStore(OrderingStore store, Predicate<MutableColumn<?>> isSkipped) {
    super(store);
    this.isSkipped = isSkipped;
  }

  /** Serializes commits, so that a row cannot change after {@link #alterUpdate} has read it. */
  @Override
  public void commit(Changes changes) {
    awaitOtherCommit();
    commitLock.lock();
    try {
      super.commit(changes);
    } finally {
      commitLock.unlock();
    }
  }

  /**
   * Replaces the update's expected values with the row's current values, so that the delegate's
   * optimistic checks pass.
   */
  @Override
  <R extends Row> Update<R> alterUpdate(Table<R> table, Update<R> update) {
    long id = update.before().id();
    R current = store().queries().find(table, id);
    R before = update.before();
    if (current == null) {
      return update; // the same commit inserts the row
    }
    for (MutableColumn<R> column : MutableColumn.of(table)) {
      if (isSkipped.test(column)) {
        before = column.with(before, column.get(current));
        if (column.guard() == Kind.TIME) {
          lastWrittenTimes.put(List.of(column, id), column.get(update.after()));
        }
      }
    }
    return new Update<>(before, update.after());
  }

  @Override
  public Rows read(RowKeys keys) {
    Rows rows = store().read(keys);
    return new Rows() {
      @Override
      public <R extends Row> R find(Table<R> table, long id) {
        return withLastTimes(table, id, rows.find(table, id));
      }

      @Override
      public <R> R find(UniqueKey<R> key) {
        return rows.find(key);
      }
    };
  }

  private <R extends Row> R withLastTimes(Table<R> table, long id, R row) {
    R seen = row;
    for (MutableColumn<R> column : MutableColumn.of(table)) {
      Object last = lastWrittenTimes.get(List.of(column, id));
      seen = last == null ? seen : column.with(seen, last);
    }
    return seen;
  }
}
