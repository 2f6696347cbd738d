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
 * Runs one call in the application's transaction. Used by one thread.
 *
 * <p>That transaction may read from a snapshot that was taken long before the call. A command is
 * decided on the snapshot first, because the commit checks everything that an accepted decision
 * depends on. If a guard fails, or if the decision has no changes to guard it, the command is
 * decided again on rows from {@link LockingReads}, where the store has them. Rows named by id are
 * locked first. Unique keys are locked last, and only if still necessary: two transactions that
 * lock the gap of a missing key and then insert into it would deadlock.
 */
public final class JoinedExecution extends DirectExecution {
  private final TransactionSnapshot snapshot;

  /** Whether lookups, results and rows must come from locking reads. */
  private boolean readsLatest;

  public JoinedExecution(
      CommandContext joined, Retry retry, Executor executor, Lifecycle lifecycle) {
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

  /** Limits the call's lock waits, and aborts the transaction if the call loses it. */
  private <R> R call(Deadline deadline, Supplier<R> work) {
    try {
      return context.store().waitingAtMost(deadline.left(), work);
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
    RefreshedRows rows = new RefreshedRows(snapshot, keys);
    if (readsLatest) {
      rows.refreshKnown();
    }
    while (true) {
      if (snapshot.hasStaleOrder()) {
        rows.refreshKnown();
        rows.refreshUniqueKeys();
      }
      Decision<T> decision = command.decide(context.decision(rows, context.now()));
      if (decision.changes().isEmpty() ? confirm(decision, rows) : commit(decision, rows)) {
        return decision;
      }
    }
  }

  /**
   * Returns whether a decision without changes also holds for the latest rows. If none of the known
   * rows has changed, no earlier attempt of the command has committed since the snapshot, so its
   * missing keys need no lock.
   */
  private boolean confirm(Decision<?> decision, RefreshedRows rows) {
    if (decision instanceof Decision.NeedsRows && !readsLatest) {
      return true;
    }
    if (rows.refreshKnown() || (snapshot.mayBeStale() && rows.refreshUniqueKeys())) {
      return false;
    }
    if (decision instanceof Decision.Reject<?> rejection
        && rejection.unusedKey() != null
        && !rows.areLocked()) {
      context.store().requireUnused(rejection.unusedKey());
    }
    return true;
  }

  /** Commits a decision, or returns false if its rows were stale and have been refreshed. */
  private boolean commit(Decision<?> decision, RefreshedRows rows) {
    Changes changes = decision.changes();
    if (snapshot.hasStaleOrder() && writesAnything(changes)) {
      throw new HostTransactionLostException(
          new StoreConflictException("another transaction has changed the order"));
    }
    try {
      context.commit(changes);
      readsLatest |= !writesAnything(changes); // a guard does not bring its row into the snapshot
      return true;
    } catch (StoreGuardException changed) {
      if (rows.refreshUpdated(changes) || rows.refreshUniqueKeys()) {
        return false;
      }
      throw changed;
    }
  }

  /** Returns false for changes that only guard rows. */
  private static boolean writesAnything(Changes changes) {
    return !changes.inserted().isEmpty()
        || !changes.deleted().isEmpty()
        || changes.updated().stream()
            .flatMap(table -> changes.updates(table).stream())
            .anyMatch(update -> !update.after().equals(update.before()));
  }
}
