package io.orderingengine.contract;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Changes.Update;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import java.util.concurrent.Exchanger;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Adds a planted bug to a working store, to prove that a test finds it. Where a bug needs two
 * commits to meet, they wait for one another, but not for long.
 */
abstract class PlantedStore extends ForwardingStore {
  private static final int MILLIS = 20;

  /** The first two must meet, even on a machine that is busy with other things. */
  private static final int FIRST_MILLIS = 2_000;

  /** A few commands. */
  private static final int FEW_ROWS = 64;

  private final Thread test = Thread.currentThread();
  private final Exchanger<Object> meeting = new Exchanger<>();
  private volatile boolean met;

  PlantedStore(OrderingStore store) {
    super(store);
  }

  /**
   * Two groups can meet where commands are grouped, whatever the store prefers: they are so small
   * that the first cannot take a whole crowd.
   */
  @Override
  public Grouping grouping() {
    Grouping grouping = super.grouping();
    return grouping.isNone() ? grouping : Grouping.of(2, FEW_ROWS);
  }

  /** Waits until another commit for a crowd has come this far, or a moment if none comes. */
  final void meet() {
    if (!Crowd.isCallingFor(test)) {
      return;
    }
    try {
      meeting.exchange(this, met ? MILLIS : FIRST_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException alone) {
      // the others are at work elsewhere
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    met = true;
  }

  /** Whether the bug lets new rows of a table through. */
  boolean inserts(Table<?> table) {
    return true;
  }

  /** An update as the bug makes it, or null if the bug loses it. */
  <R extends Row> Update<R> bent(Table<R> table, Update<R> update) {
    return update;
  }

  private <R> void copyInserts(Table<R> table, Changes changes, Changes.Builder copy) {
    if (inserts(table)) {
      changes.inserts(table).forEach(row -> copy.insert(table, row));
    }
  }

  private <R extends Row> void copyUpdates(Table<R> table, Changes changes, Changes.Builder copy) {
    for (Update<R> update : changes.updates(table)) {
      Update<R> bent = bent(table, update);
      if (bent != null) {
        copy.update(table, bent.before(), bent.after());
      }
    }
  }

  private static <R extends Row> void copyDeletes(
      Table<R> table, Changes changes, Changes.Builder copy) {
    changes.deletes(table).forEach(row -> copy.delete(table, row));
  }

  @Override
  public void commit(Changes changes) {
    Changes.Builder copy = Changes.builder();
    Table.ALL.forEach(table -> copyInserts(table, changes, copy));
    Table.WITH_ID.forEach(table -> copyUpdates(table, changes, copy));
    Table.WITH_ID.forEach(table -> copyDeletes(table, changes, copy));
    super.commit(copy.build());
  }
}
