package io.orderingengine.internal.engine.execution.group;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.internal.engine.command.UncommittedRowOverlay;
import io.orderingengine.internal.engine.execution.CommandContext;
import io.orderingengine.internal.engine.execution.CompositeListener;
import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.internal.engine.execution.RetryPolicy;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreGuardException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a group of commands in one transaction. Reads the rows of all commands, decides the commands
 * in order on a shared {@link UncommittedRowOverlay}, and commits all changes together.
 * Thread-safe.
 *
 * <p>A conflict, a lost connection or the first failed optimistic check causes a retry. Commands
 * that need a row locked by another transaction are deferred, and the others continue. Any other
 * store failure splits the group until the failing command runs alone. This includes a second
 * failed check and a timeout with no known cause. A split makes eight parts instead of two, because
 * every failing part may cost a timeout.
 */
final class GroupCommit {
  private static final int PARTS = 8;

  private final CommandContext context;
  private final LockedRowTracker locked;
  private final CompositeListener listeners;
  private final RowCache rowCache;
  private final LoadShedder shedder;
  private final TimeoutDiagnosis diagnosis;

  /** The most recent connection failure, or null. Cleared when an attempt succeeds. */
  private volatile @Nullable StoreUnavailableException unreachable;

  GroupCommit(
      CommandContext context,
      RowCache rowCache,
      LockedRowTracker locked,
      CompositeListener listeners,
      LoadShedder shedder,
      TimeoutDiagnosis diagnosis) {
    this.shedder = shedder;
    this.diagnosis = diagnosis;
    this.rowCache = rowCache;
    this.listeners = listeners;
    this.context = context;
    this.locked = locked;
  }

  /**
   * Runs a group of commands until each command has completed or has been deferred because of a row
   * lock.
   */
  void run(List<QueuedCommand<?>> members) {
    run(new Attempt(members, /* holdsLocks= */ false));
  }

  /** Runs a group whose rows this thread has locked for its next commit; see {@link LockTurns}. */
  void runHoldingLocks(List<QueuedCommand<?>> members) {
    run(new Attempt(members, /* holdsLocks= */ true));
  }

  private void run(Attempt attempt) {
    if (attempt.members.isEmpty()) {
      return;
    }
    try {
      Deadline deadline = attempt.deadline();
      RetryPolicy.run(
          deadline, attempt::shouldRetry, () -> context.asCommand(deadline, attempt::run));
    } catch (StoreException failure) {
      List<QueuedCommand<?>> remaining = attempt.members;
      if (remaining.size() > 1 && !attempt.isIndependentOfGroupSize(failure)) {
        runParts(remaining);
      } else if (remaining.size() == 1 && failure instanceof StoreTimeoutException reason) {
        remaining.get(0).scheduleSoloAttempt();
        locked.defer(remaining.get(0), reason);
      } else {
        remaining.forEach(member -> member.fail(failure));
      }
    } catch (RuntimeException | Error failure) {
      attempt.members.forEach(member -> member.fail(failure));
    }
  }

  /**
   * Fails a command that timed out before it ran. If the store is unreachable, the command gets the
   * connection failure instead of a timeout.
   */
  void timeOut(QueuedCommand<?> member) {
    StoreException reason = unreachable;
    if (reason == null) {
      member.timeOut(diagnosis.of(member));
    } else {
      member.fail(reason);
    }
  }

  private void runParts(List<QueuedCommand<?>> members) {
    int size = (members.size() + PARTS - 1) / PARTS;
    for (int i = 0; i < members.size(); i += size) {
      run(members.subList(i, Math.min(i + size, members.size())));
    }
  }

  /** The state of one group across its commit attempts. */
  private final class Attempt {
    /** The group's commands that are neither completed nor deferred. */
    private List<QueuedCommand<?>> members;

    /** The rows that were known to be locked when the latest commit attempt started. */
    private RowKeys knownLockedRows = locked.rows();

    private int guardFailures;
    private boolean holdsLocks;

    Attempt(List<QueuedCommand<?>> members, boolean holdsLocks) {
      this.holdsLocks = holdsLocks;
      this.members = members;
    }

    /** Returns the latest deadline among the group's commands. */
    Deadline deadline() {
      return members.stream()
          .map(QueuedCommand::deadline)
          .max(Comparator.comparingLong(Deadline::remainingNanos))
          .orElseThrow();
    }

    /**
     * Returns whether to retry the group without splitting it. A group of several commands is split
     * after its second failed optimistic check, because one command could make every attempt fail.
     */
    boolean shouldRetry(StoreException failure) {
      holdsLocks = false;
      if (failure instanceof StoreTimeoutException timeout) {
        locked.findAmong(keys(), timeout);
        return locked.rows() != knownLockedRows;
      }
      if (failure instanceof StoreGuardException) {
        guardFailures++;
        rowCache.remove(keys());
      }
      return RetryPolicy.isTransient(failure)
          && (members.size() == 1 ? !members.get(0).isHopeless(failure) : guardFailures < 2);
    }

    /**
     * Returns whether a smaller group would fail in the same way, so that splitting is pointless.
     */
    boolean isIndependentOfGroupSize(StoreException failure) {
      return RetryPolicy.isTransient(failure) && !(failure instanceof StoreGuardException);
    }

    private RowKeys keys() {
      return members.size() == 1
          ? members.get(0).keys()
          : RowKeys.union(members.stream().map(QueuedCommand::keys).toList());
    }

    Void run() {
      try {
        runOnce();
        unreachable = null;
        return null;
      } catch (StoreUnavailableException failure) {
        rowCache.clear();
        unreachable = failure;
        throw failure;
      } catch (OutcomeUnknownException failure) {
        rowCache.clear();
        throw failure;
      }
    }

    private void runOnce() {
      members = dropTimedOutMembers();
      if (!members.isEmpty()) {
        var event = new GroupCommitJfrEvent();
        event.begin();
        knownLockedRows = locked.rows();
        if (members.size() > 1 || holdsLocks || !tryRunFromCache()) {
          readDecideCommit();
        }
        event.commands = members.size();
        event.commit();
        listeners.groupEnded(members.size());
        shedder.recordGroup(answeredDemand(), System.nanoTime());
        members.forEach(QueuedCommand::complete);
      }
    }

    /** Allocates nothing, because the commit has succeeded. */
    private int answeredDemand() {
      int count = 0;
      for (int i = 0; i < members.size(); i++) {
        count += members.get(i).isNewDemand() && !members.get(i).isUndecided() ? 1 : 0;
      }
      return count;
    }

    private void readDecideCommit() {
      RowKeys keys = keys();
      Rows rows = context.read(keys);
      rowCache.add(keys, rows);
      Changes changes = decide(rows, context.now());
      if (!changes.isEmpty()) {
        context.commit(changes);
        rowCache.add(changes);
      }
    }

    /**
     * Runs a group of one command on cached rows. Returns false if the rows must be read from the
     * store.
     */
    private boolean tryRunFromCache() {
      RowKeys keys = keys();
      Rows rows = members.get(0).needsFreshRows() ? null : rowCache.find(keys);
      if (rows == null) {
        return false;
      }
      Changes changes = decide(rows, context.now());
      if (changes.isEmpty()) {
        return members.isEmpty() || members.get(0).isUndecided();
      }
      try {
        context.commit(changes);
        rowCache.add(changes);
        return true;
      } catch (StoreConflictException | StoreTimeoutException | StoreUnavailableException failure) {
        if (!(failure instanceof StoreGuardException)) {
          throw failure;
        }
      } catch (StoreException missing) {
        // A required row does not exist, such as the balance of an unknown user. The command must
        // run again on rows that are read from the store.
      }
      rowCache.remove(keys);
      return false;
    }

    /**
     * Fails the group's commands that have timed out, and returns the commands that still have to
     * run.
     */
    private List<QueuedCommand<?>> dropTimedOutMembers() {
      List<QueuedCommand<?>> runnable = new ArrayList<>(members.size());
      for (QueuedCommand<?> member : members) {
        if (member.deadline().isExpired()) {
          timeOut(member);
        } else if (!member.isCompleted()) {
          runnable.add(member);
        }
      }
      return runnable;
    }

    /**
     * Decides each command of the group, and returns the merged changes. Defers the commands that
     * need a locked row.
     */
    private Changes decide(Rows read, Instant now) {
      var rows = new UncommittedRowOverlay(read);
      List<QueuedCommand<?>> decided = new ArrayList<>(members.size());
      List<QueuedCommand<?>> deferred = new ArrayList<>(0);
      for (QueuedCommand<?> member : members) {
        Changes changes = member.decide(context, rows, now);
        if (!changes.isEmpty() && !holdsLocks && locked.blocks(member)) {
          deferred.add(member);
        } else {
          rows.apply(changes);
          decided.add(member);
        }
      }
      members = decided;
      deferred.forEach(locked::defer);
      return rows.changes();
    }
  }
}
