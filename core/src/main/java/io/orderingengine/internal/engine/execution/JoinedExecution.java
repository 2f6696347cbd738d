package io.orderingengine.internal.engine.execution;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.NotFoundCommand;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.LockingReads;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs one call in the application's transaction. Not thread-safe.
 *
 * <p>The transaction can have an old snapshot. A command is first decided on that snapshot. This is
 * safe because the commit's optimistic checks verify every row that the decision relied on. If a
 * check fails, the command is decided again on rows from {@link LockingReads}, if the store
 * supports them. A decision that writes nothing has no commit to verify it, so it is also checked
 * against locking reads.
 *
 * <p>Rows that are requested by id are locked first. Unique keys are locked last, and only if
 * necessary, because reading a missing key takes a gap lock. Two transactions deadlock if both lock
 * a gap and then insert into it.
 */
public final class JoinedExecution extends DirectExecution {
  private final TransactionSnapshot snapshot;

  /** Whether all reads must be locking reads, which see the latest rows instead of the snapshot. */
  private boolean readsLatest;

  public JoinedExecution(
      CommandContext joined, RetryPolicy retry, Executor executor, EngineLifecycle lifecycle) {
    super(joined, retry, executor, lifecycle);
    snapshot = new TransactionSnapshot(joined);
  }

  @Override
  public <T> Outcome<T> run(CommandCall<T> call, Deadline deadline) {
    readsLatest = call.command().needsFreshRows();
    return within(
        deadline,
        () -> {
          if (call.command() instanceof NotFoundCommand) {
            readLatest(call::fetch, deadline); // the row may be newer than the snapshot
          }
          return super.run(call, deadline);
        });
  }

  /**
   * Runs the work, and waits for locks only until the deadline. Aborts the application's
   * transaction if the work throws {@link HostTransactionLostException}.
   */
  @Override
  <R> R within(Deadline deadline, Supplier<R> work) {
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
  <T> Decision<T> attempt(CommandCall<T> call, RowKeys keys) {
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
      Decision<T> decision = call.decide(context.decision(call, rows, context.now()));
      if (areConfirmed(unguarded(call, decision), rows)
          && (decision.changes().isEmpty() || commit(decision, rows))) {
        return decision;
      }
    }
  }

  private static List<Decision<?>> unguarded(CommandCall<?> call, Decision<?> decision) {
    if (call.command() instanceof CommandBatch<?> batch) {
      return batch.unguardedDecisions();
    }
    return decision.changes().isEmpty() ? List.of(decision) : List.of();
  }

  /**
   * Returns whether the decisions that write nothing are still valid for the latest rows.
   *
   * <p>Unique keys that were not found are reread with a lock only if the snapshot may be stale.
   * That is enough to detect a duplicate command that was committed after the snapshot. Such a
   * duplicate also changes an existing row, which reveals that the snapshot is stale.
   */
  private boolean areConfirmed(List<Decision<?>> decisions, RefreshableRows rows) {
    if (decisions.isEmpty() || (decisions.get(0) instanceof Decision.Undecided && !readsLatest)) {
      return true;
    }
    if (rows.refreshKnown() || (snapshot.mayBeStale() && rows.refreshUniqueKeys())) {
      return false;
    }
    for (Decision<?> decision : decisions) {
      if (decision instanceof Decision.Reject<?> rejection
          && rejection.unusedKey() != null
          && !rows.hasLockedRows()) {
        context.store().requireUnused(rejection.unusedKey());
      }
    }
    return true;
  }

  /**
   * Commits a decision and returns true. If an optimistic check fails, refreshes the stale rows and
   * returns false.
   */
  private boolean commit(Decision<?> decision, RefreshableRows rows) {
    Changes changes = decision.changes();
    if (snapshot.hasStaleOrder() && writesAnything(changes)) {
      throw new HostTransactionLostException(
          new StoreConflictException("another transaction has changed the order"));
    }
    try {
      context.commit(changes);
      readsLatest |= !writesAnything(changes); // unwritten rows can stay stale in the snapshot
      return true;
    } catch (StoreGuardException changed) {
      if (rows.refreshUpdated(changes) || rows.refreshUniqueKeys()) {
        return false;
      }
      throw changed;
    }
  }

  /**
   * Returns whether the changes insert, delete or modify a row. An update that only checks a row
   * does not count.
   */
  private static boolean writesAnything(Changes changes) {
    return !changes.inserted().isEmpty()
        || !changes.deleted().isEmpty()
        || changes.updated().stream()
            .flatMap(table -> changes.updates(table).stream())
            .anyMatch(update -> !update.after().equals(update.before()));
  }
}
