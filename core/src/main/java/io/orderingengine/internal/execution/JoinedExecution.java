package io.orderingengine.internal.execution;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.LockingReads;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Outcome;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs one call in the application's transaction. Not thread-safe.
 *
 * <p>The transaction may read from a snapshot that was taken long before the call. A command is
 * first decided on that snapshot, which is safe because the commit checks everything that an
 * accepted decision depends on. If a guard fails, or if the decision has no changes and therefore
 * no guards, the command is decided again on rows from {@link LockingReads}, if the store supports
 * them.
 *
 * <p>Rows that are requested by id are locked first. Unique keys are locked last, and only if
 * necessary, because two transactions would deadlock if both took the gap lock for a missing key
 * and then inserted into that gap.
 */
public final class JoinedExecution extends DirectExecution {
  private final TransactionSnapshot snapshot;

  /** Whether lookups, results and rows must come from locking reads. */
  private boolean readsLatest;

  public JoinedExecution(
      CommandContext joined, RetryPolicy retry, Executor executor, EngineLifecycle lifecycle) {
    super(joined, retry, executor, lifecycle);
    snapshot = new TransactionSnapshot(joined.store());
  }

  @Override
  public <T> Outcome<T> run(Command<T> command, Deadline deadline) {
    readsLatest = command.needsFreshRows();
    return call(deadline, () -> super.run(command, deadline));
  }

  @Override
  public <R> R read(Function<StoreQueries, R> query, Deadline deadline) {
    return call(deadline, () -> super.read(query, deadline));
  }

  /**
   * Runs the work with lock waits limited by the deadline. Aborts the application's transaction if
   * the work throws {@link HostTransactionLostException}.
   */
  private <R> R call(Deadline deadline, Supplier<R> work) {
    try {
      return context.store().waitingAtMost(deadline.remaining(), work);
    } catch (HostTransactionLostException lost) {
      context.store().abort(lost);
      throw lost;
    }
  }

  @Override
  public <R> R readLatest(Function<StoreQueries, R> query, Deadline deadline) {
    readsLatest = true;
    return read(query, deadline);
  }

  @Override
  StoreQueries queries() {
    LockingReads latest = readsLatest || snapshot.isStale() ? snapshot.lockingReads() : null;
    return latest == null ? super.queries() : latest.queries();
  }

  @Override
  <T> Decision<T> attempt(Command<T> command, RowKeys keys) {
    readsLatest |= snapshot.isStale();
    RefreshableRows rows = new RefreshableRows(snapshot, keys);
    if (readsLatest) {
      rows.refreshKnown();
    }
    while (true) {
      if (snapshot.hasStaleOrder()) {
        rows.refreshKnown();
        rows.refreshUniqueKeys();
      }
      Decision<T> decision = command.decide(context.decision(rows, context.now()));
      if (decision.changes().isEmpty() ? isConfirmed(decision, rows) : commit(decision, rows)) {
        return decision;
      }
    }
  }

  /**
   * Returns whether a decision without changes is also valid for the latest rows. Missing unique
   * keys are locked only if the snapshot may be stale: an earlier attempt of the same command,
   * committed after the snapshot, would also have changed one of the existing rows.
   */
  private boolean isConfirmed(Decision<?> decision, RefreshableRows rows) {
    if (decision instanceof Decision.NeedsRows && !readsLatest) {
      return true;
    }
    if (rows.refreshKnown() || (snapshot.mayBeStale() && rows.refreshUniqueKeys())) {
      return false;
    }
    if (decision instanceof Decision.Reject<?> rejection
        && rejection.unusedKey() != null
        && !rows.hasLockedRows()) {
      context.store().requireUnused(rejection.unusedKey());
    }
    return true;
  }

  /**
   * Commits a decision and returns true. If a guard fails because of stale rows, refreshes those
   * rows and returns false.
   */
  private boolean commit(Decision<?> decision, RefreshableRows rows) {
    Changes changes = decision.changes();
    if (snapshot.hasStaleOrder() && writesAnything(changes)) {
      throw new HostTransactionLostException(
          new StoreConflictException("another transaction has changed the order"));
    }
    try {
      context.commit(changes);
      readsLatest |= !writesAnything(changes); // guards do not refresh the snapshot
      return true;
    } catch (StoreGuardException changed) {
      if (rows.refreshUpdated(changes) || rows.refreshUniqueKeys()) {
        return false;
      }
      throw changed;
    }
  }

  /**
   * Returns whether the changes insert, delete or modify a row, as opposed to only guarding rows.
   */
  private static boolean writesAnything(Changes changes) {
    return !changes.inserted().isEmpty()
        || !changes.deleted().isEmpty()
        || changes.updated().stream()
            .flatMap(table -> changes.updates(table).stream())
            .anyMatch(update -> !update.after().equals(update.before()));
  }
}
