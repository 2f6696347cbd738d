package io.orderingengine.internal.execution;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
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
 * Runs groups: reads the rows of all members, decides them one by one on the same working rows, and
 * commits all their changes at once. Thread-safe.
 *
 * <p>After a conflict, a lost connection or the first failed guard, the group runs again. If other
 * transactions have locked some of its rows, it continues without the members that need them. After
 * a second failed guard, a timeout that names no row, or any other error, it is split until the
 * failing command is alone. It is split into eight parts, because each part that fails may cost a
 * timeout.
 */
final class GroupCommit {
  private static final int PARTS = 8;

  private final CommandContext context;
  private final LockedRows locked;
  private final Listeners listeners;
  private final RowCache memory;

  /** The reason why the store was unreachable at the last attempt, or null if it was not. */
  private volatile @Nullable StoreUnavailableException unreachable;

  GroupCommit(CommandContext context, RowCache memory, LockedRows locked, Listeners listeners) {
    this.memory = memory;
    this.listeners = listeners;
    this.context = context;
    this.locked = locked;
  }

  /** Runs a group until each member has its result or waits for a row. */
  void run(List<QueuedCommand<?>> members) {
    if (members.isEmpty()) {
      return;
    }
    var attempt = new Attempt(members);
    try {
      Retry.run(attempt.deadline(), attempt::mayRunAgain, attempt::run);
    } catch (StoreException failure) {
      List<QueuedCommand<?>> left = attempt.members;
      if (left.size() > 1 && !attempt.isLost(failure)) {
        runParts(left);
      } else if (left.size() == 1 && failure instanceof StoreTimeoutException reason) {
        left.get(0).tryAlone();
        locked.delay(left.get(0), reason);
      } else {
        left.forEach(member -> member.fail(failure));
      }
    } catch (RuntimeException | Error failure) {
      attempt.members.forEach(member -> member.fail(failure));
    }
  }

  /** The exception for a command that timed out before it ran. */
  StoreException late(QueuedCommand<?> member) {
    StoreException reason = unreachable;
    return reason == null ? member.late() : reason;
  }

  private void runParts(List<QueuedCommand<?>> members) {
    int size = (members.size() + PARTS - 1) / PARTS;
    for (int i = 0; i < members.size(); i += size) {
      run(members.subList(i, Math.min(i + size, members.size())));
    }
  }

  /** The attempts to commit one group. */
  private final class Attempt {
    /** The members that have no result yet and are not set aside. */
    private List<QueuedCommand<?>> members;

    /** The locked rows that were known when the members were decided. */
    private RowKeys known = locked.rows();

    private int refusals;

    Attempt(List<QueuedCommand<?>> members) {
      this.members = members;
    }

    /** The latest deadline of all members. */
    Deadline deadline() {
      return members.stream()
          .map(QueuedCommand::deadline)
          .max(Comparator.comparingLong(Deadline::nanosLeft))
          .orElseThrow();
    }

    /**
     * Whether to run the same group again. Two failed guards are the limit, because one member
     * could make the group fail forever.
     */
    boolean mayRunAgain(StoreException failure) {
      if (failure instanceof StoreTimeoutException timeout) {
        locked.findAmong(keys(), timeout);
        return locked.rows() != known;
      }
      if (failure instanceof StoreGuardException) {
        refusals++;
        memory.remove(keys());
      }
      return Retry.isPassing(failure) && (members.size() == 1 || refusals < 2);
    }

    /** Whether a smaller group would fail as well. */
    boolean isLost(StoreException failure) {
      return Retry.isPassing(failure) && !(failure instanceof StoreGuardException);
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
        memory.clear();
        unreachable = failure;
        throw failure;
      } catch (OutcomeUnknownException failure) {
        memory.clear();
        throw failure;
      }
    }

    private void runOnce() {
      members = inTime();
      if (!members.isEmpty()) {
        var event = new GroupEvent();
        event.begin();
        known = locked.rows();
        if (members.size() > 1 || !isDoneFromMemory()) {
          readDecideCommit();
        }
        event.commands = members.size();
        event.commit();
        listeners.groupEnded(members.size());
        members.forEach(QueuedCommand::answer);
      }
    }

    private void readDecideCommit() {
      RowKeys keys = keys();
      Rows rows = context.read(keys);
      memory.add(keys, rows);
      Changes changes = decide(rows, context.now());
      if (!changes.isEmpty()) {
        context.commit(changes);
        memory.add(changes);
      }
    }

    /** Runs a command on remembered rows, and returns false if it needs fresh ones. */
    private boolean isDoneFromMemory() {
      RowKeys keys = keys();
      Rows rows = members.get(0).needsFreshRows() ? null : memory.find(keys);
      if (rows == null) {
        return false;
      }
      Changes changes = decide(rows, context.now());
      if (changes.isEmpty()) {
        return members.isEmpty() || members.get(0).needsMore();
      }
      try {
        context.commit(changes);
        memory.add(changes);
        return true;
      } catch (StoreConflictException | StoreTimeoutException | StoreUnavailableException failure) {
        if (!(failure instanceof StoreGuardException)) {
          throw failure;
        }
      } catch (StoreException missing) {
        // A row that does not exist, such as an unknown user's balance
      }
      memory.remove(keys);
      return false;
    }

    /** The members to run; late ones fail. */
    private List<QueuedCommand<?>> inTime() {
      List<QueuedCommand<?>> inTime = new ArrayList<>(members.size());
      for (QueuedCommand<?> member : members) {
        if (member.deadline().isOver()) {
          member.fail(late(member));
        } else if (!member.isAnswered()) {
          inTime.add(member);
        }
      }
      return inTime;
    }

    /**
     * Decides all members and returns their changes. Members that need a locked row are set aside.
     */
    private Changes decide(Rows read, Instant now) {
      var rows = new WorkingRows(read);
      List<QueuedCommand<?>> decided = new ArrayList<>(members.size());
      List<QueuedCommand<?>> aside = new ArrayList<>(0);
      for (QueuedCommand<?> member : members) {
        Changes changes = member.decide(context.decision(rows, now));
        if (!changes.isEmpty() && locked.areWantedBy(member)) {
          aside.add(member);
        } else {
          rows.apply(changes);
          decided.add(member);
        }
      }
      members = decided;
      aside.forEach(locked::delay);
      return rows.changes();
    }
  }
}
