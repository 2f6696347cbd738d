package io.orderingengine.contract;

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
 * Seeded bug: skips the guards, and so overwrites concurrent changes with values computed from a
 * stale row. This is the classic lost update.
 */
final class GuardForgettingStore extends PlantedStore {
  private final Predicate<MutableColumn<?>> isForgotten;
  private final ReentrantLock oneAtATime = new ReentrantLock();

  /**
   * The last value written to each time column, keyed by column and row id. Reads return this
   * value, because the delegate keeps the later time and would hide the bug.
   */
  private final Map<List<Object>, Object> times = new ConcurrentHashMap<>();

  /** Creates a store that skips the guards of all columns. */
  GuardForgettingStore(OrderingStore store) {
    this(store, any -> true);
  }

  /** Creates a store that skips the guards of the matching columns only. */
  GuardForgettingStore(OrderingStore store, Predicate<MutableColumn<?>> isForgotten) {
    super(store);
    this.isForgotten = isForgotten;
  }

  /**
   * Serializes commits, so that no row changes between {@link #bent} reading it and the delegate
   * updating it.
   */
  @Override
  public void commit(Changes changes) {
    meet();
    oneAtATime.lock();
    try {
      super.commit(changes);
    } finally {
      oneAtATime.unlock();
    }
  }

  /**
   * Returns the update with the row's current values as its expected values, so that the delegate's
   * guards pass.
   */
  @Override
  <R extends Row> Update<R> bent(Table<R> table, Update<R> update) {
    long id = update.before().id();
    R present = store().queries().find(table, id);
    R before = update.before();
    if (present == null) {
      return update; // the same commit inserts the row
    }
    for (MutableColumn<R> column : MutableColumn.of(table)) {
      if (isForgotten.test(column)) {
        before = column.with(before, column.get(present));
        if (column.guard() == Kind.TIME) {
          times.put(List.of(column, id), column.get(update.after()));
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
      Object last = times.get(List.of(column, id));
      seen = last == null ? seen : column.with(seen, last);
    }
    return seen;
  }
}
