package io.orderingengine.contract.races;

import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Changes.Update;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import java.util.OptionalLong;
import java.util.concurrent.Exchanger;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Base class for decorators that alter a working store, usually by seeding a bug that a test must
 * detect. If a bug needs two overlapping commits, {@link #awaitOtherCommit} makes them wait briefly
 * for each other.
 */
public abstract class SeededBugStore extends ForwardingStore {
  private static final int RENDEZVOUS_MILLIS = 20;

  /**
   * The timeout for the first wait for another commit. It is longer than the later timeouts,
   * because the first two commits must overlap even on a busy machine.
   */
  private static final int FIRST_RENDEZVOUS_MILLIS = 2_000;

  /**
   * The maximum number of rows per group commit. It is small, so that a group holds only a few
   * commands.
   */
  private static final int MAX_GROUP_ROWS = 64;

  private final Thread testThread = Thread.currentThread();
  private final Exchanger<Object> rendezvous = new Exchanger<>();
  private volatile boolean hasWaited;

  public SeededBugStore(OrderingStore store) {
    super(store);
  }

  /**
   * Returns a grouping with two commit threads and small groups, unless the delegate disables
   * grouping. Small groups spread the callers over several commits, so that two commits can
   * overlap.
   */
  @Override
  public Grouping grouping() {
    Grouping grouping = super.grouping();
    return grouping.isNone() ? grouping : Grouping.of(2, MAX_GROUP_ROWS);
  }

  /**
   * Waits until another commit reaches this point, or until a short timeout. Returns immediately
   * unless the test is running concurrent callers.
   */
  final void awaitOtherCommit() {
    if (!ConcurrentCallers.isRunningFor(testThread)) {
      return;
    }
    try {
      rendezvous.exchange(
          this, hasWaited ? RENDEZVOUS_MILLIS : FIRST_RENDEZVOUS_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException alone) {
      // No other commit arrived in time, so this commit continues alone.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    hasWaited = true;
  }

  /** Returns whether inserts into the table are passed to the delegate. */
  public boolean inserts(Table<?> table) {
    return true;
  }

  /** Returns the update to pass to the delegate, or null to drop it. */
  <R extends Row> Update<R> alterUpdate(Table<R> table, Update<R> update) {
    return update;
  }

  private <R> void copyInserts(Table<R> table, Changes changes, Changes.Builder copy) {
    if (inserts(table)) {
      changes.inserts(table).forEach(row -> copy.insert(table, row));
    }
  }

  private <R extends Row> void copyUpdates(Table<R> table, Changes changes, Changes.Builder copy) {
    for (Update<R> update : changes.updates(table)) {
      Update<R> altered = alterUpdate(table, update);
      if (altered != null) {
        copy.update(table, altered.before(), altered.after());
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
    Changes all = copy.build();
    OptionalLong unused = changes.unusedSettingId();
    super.commit(unused.isPresent() ? all.withUnusedSettingId(unused.getAsLong()) : all);
  }
}
