package io.orderingengine.internal.engine.execution.group;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.support.WorkerPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Gives deferred commands a turn at a locked row. Waiting to see the row free is not enough,
 * because a row for which transactions queue never is. Thread-safe.
 *
 * <p>One thread waits in the database's queue for one row at a time, so the commit threads stay
 * free. It holds no other row and no command meanwhile: commands still time out or are released,
 * and later ones share the turn. With the row locked, it takes the commands' other rows without
 * queueing, which could deadlock, and commits the commands that have all their rows.
 *
 * <p>A command that needs several contended rows would miss every such turn. After {@link
 * #MAX_MISSES} misses, the thread therefore queues for all of that command's rows, in the lock
 * order.
 */
final class LockTurns {
  private static final int MAX_MISSES = 2;
  private static final long PAUSE_NANOS = LockedRowTracker.POLL_INTERVAL.toNanos();

  private record LockedRow(Table<? extends Row> table, long id) {
    RowKeys keys() {
      return RowKeys.builder().row(table, id).build();
    }

    boolean isIn(RowKeys keys) {
      return keys.ids(table).indexOf(id) >= 0;
    }
  }

  /** The result of a row's last turn, with the best chance of another success first. */
  private enum Result {
    OBTAINED,
    UNTRIED,
    TIMED_OUT
  }

  private record LastTurn(long number, Result result) {
    static final LastTurn NONE = new LastTurn(0, Result.UNTRIED);
  }

  private final OrderingStore store;
  private final LockedRowTracker locked;
  private final GroupCommit groupCommit;
  private final int maxRowsPerGroup;
  private final Runnable afterTurn;
  private final WorkerPool thread = new WorkerPool("ordering-engine-turns", 1, this::next);

  // Confined to the thread.
  private final Map<LockedRow, LastTurn> lastTurns = new HashMap<>();
  private final List<RowKeys> newlyLocked = new ArrayList<>();
  private LastTurn previous = LastTurn.NONE;
  private long notBefore = System.nanoTime();

  /**
   * Creates an instance without a thread.
   *
   * @param afterTurn resumes the polling of locked rows, because a turn can defer commands again
   */
  LockTurns(
      OrderingStore store,
      LockedRowTracker locked,
      GroupCommit groupCommit,
      int maxRowsPerGroup,
      Runnable afterTurn) {
    this.afterTurn = afterTurn;
    this.store = store;
    this.locked = locked;
    this.groupCommit = groupCommit;
    this.maxRowsPerGroup = maxRowsPerGroup;
  }

  /** Starts the turns if commands wait for locked rows. */
  void wake() {
    if (locked.size() > 0 && locked.rows().size() > 0) {
      thread.wake();
    }
  }

  boolean ownsCurrentThread() {
    return thread.ownsCurrentThread();
  }

  void close() {
    thread.close();
  }

  private long next() {
    long pause = notBefore - System.nanoTime();
    if (pause > 0) {
      return pause;
    }
    RowKeys rows = locked.rows();
    lastTurns.keySet().removeIf(row -> !row.isIn(rows));
    List<QueuedCommand<?>> waiting = locked.waiting();
    Optional<LockedRow> next = nextRow(rows, waiting);
    if (next.isEmpty()) {
      return WorkerPool.NOTHING_TO_DO;
    }
    notBefore = System.nanoTime() + PAUSE_NANOS;
    Result result = takeTurn(next.get(), waiting.get(0).deadline().timeout().dividedBy(2));
    previous = new LastTurn(previous.number() + 1, result);
    lastTurns.put(next.get(), previous);
    newlyLocked.forEach(
        locked::add); // after the turn, because a probe may be waiting for its connection
    newlyLocked.clear();
    if (!locked.isEmpty()) {
      afterTurn.run();
    }
    return 0;
  }

  /**
   * Returns the wanted row whose last turn is the oldest. After a timeout, rows that change hands
   * come first, so that they never wait for all the rows of a stalled transaction.
   */
  private Optional<LockedRow> nextRow(RowKeys rows, List<QueuedCommand<?>> waiting) {
    Comparator<LastTurn> oldest = Comparator.comparingLong(LastTurn::number);
    Comparator<LastTurn> order =
        previous.result() == Result.TIMED_OUT
            ? Comparator.comparing(LastTurn::result).thenComparing(oldest)
            : oldest;
    return rows.tables().stream()
        .flatMap(
            table ->
                LongStream.of(rows.ids(table).toArray()).mapToObj(id -> new LockedRow(table, id)))
        .filter(row -> waiting.stream().anyMatch(command -> row.isIn(command.keys())))
        .min(Comparator.comparing(row -> lastTurns.getOrDefault(row, LastTurn.NONE), order));
  }

  private Result takeTurn(LockedRow row, Duration timeout) {
    List<RowKeys> awaited = new ArrayList<>(List.of(row.keys()));
    for (QueuedCommand<?> command : candidates(row)) {
      if (command.missedTurns >= MAX_MISSES) {
        command.missedTurns = 0;
        awaited.add(command.keys());
      }
    }
    try {
      return store.whileLocking(RowKeys.union(awaited), timeout, () -> commitCommandsOf(row))
          ? Result.OBTAINED
          : Result.UNTRIED;
    } catch (StoreTimeoutException stillLocked) {
      return Result.TIMED_OUT;
    } catch (StoreConflictException | StoreUnavailableException passing) {
      return Result.UNTRIED;
    }
  }

  /**
   * Returns the oldest commands that need the row but no other stalled row, and fit into one
   * commit.
   */
  private List<QueuedCommand<?>> candidates(LockedRow row) {
    RowKeys stalled =
        RowKeys.union(
            lastTurns.entrySet().stream()
                .filter(
                    last ->
                        last.getValue().result() == Result.TIMED_OUT && !last.getKey().equals(row))
                .map(last -> last.getKey().keys())
                .toList());
    List<QueuedCommand<?>> found = new ArrayList<>();
    long rows = 0;
    for (QueuedCommand<?> command : locked.waiting()) {
      if (command.isDue()
          && row.isIn(command.keys())
          && !LockedRowTracker.overlap(stalled, command.keys())
          && (found.isEmpty() || rows + command.rows() <= maxRowsPerGroup)) {
        rows += command.rows();
        found.add(command);
      }
    }
    return found;
  }

  private void commitCommandsOf(LockedRow row) {
    List<QueuedCommand<?>> candidates = candidates(row);
    RowKeys unavailable =
        store.held(RowKeys.union(candidates.stream().map(QueuedCommand::keys).toList()));
    newlyLocked.add(unavailable);
    List<QueuedCommand<?>> group = new ArrayList<>(candidates.size());
    candidates.forEach(command -> command.runningGroups.incrementAndGet());
    try {
      for (QueuedCommand<?> command : candidates) {
        if (LockedRowTracker.overlap(unavailable, command.keys())) {
          command.missedTurns++;
        } else if (locked.withdraw(command)) {
          group.add(command);
        }
      }
      groupCommit.runHoldingLocks(group);
    } catch (Error failure) {
      for (int i = 0; i < group.size(); i++) { // allocates nothing, because the heap may be full
        group.get(i).fail(failure);
      }
    } finally {
      for (int i = 0; i < candidates.size(); i++) {
        candidates.get(i).runningGroups.decrementAndGet();
      }
    }
  }
}
