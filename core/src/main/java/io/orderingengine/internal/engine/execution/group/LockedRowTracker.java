package io.orderingengine.internal.engine.execution.group;

import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.support.ThrottledLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the rows that other transactions have locked, and the commands that are deferred because
 * they need those rows. Group commits proceed without the deferred commands. A deferred command
 * runs again when the store reports that its rows are unlocked or when it gets a {@linkplain
 * LockTurns turn}, and fails when it times out. Thread-safe; no caller acquires this tracker's own
 * lock.
 */
final class LockedRowTracker {
  static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final RowKeys NONE = RowKeys.builder().build();

  private final OrderingStore store;
  private final Queue<QueuedCommand<?>> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();
  private final ReentrantLock pollLock = new ReentrantLock();
  private final ThrottledLogger logger =
      new ThrottledLogger(System.getLogger("io.orderingengine.execution"));
  private volatile RowKeys lockedRows = NONE;
  private volatile @Nullable StoreTimeoutException reason;
  private volatile long lastPolled = System.nanoTime();

  LockedRowTracker(OrderingStore store) {
    this.store = store;
  }

  /**
   * Returns the rows that are known to be locked. Returns the same instance until the set changes,
   * so callers can compare by identity.
   */
  RowKeys rows() {
    return lockedRows;
  }

  /** Returns whether the command needs one of the locked rows. */
  boolean blocks(QueuedCommand<?> command) {
    return lockedRows != NONE && overlap(lockedRows, command.keys());
  }

  static boolean overlap(RowKeys some, RowKeys others) {
    return some.tables().stream().anyMatch(table -> overlap(some.ids(table), others.ids(table)));
  }

  private static boolean overlap(RowIds some, RowIds others) {
    for (int i = 0; i < some.size(); i++) {
      if (others.indexOf(some.get(i)) >= 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Queries which of the given rows are locked, and adds them to the tracked rows. Called after a
   * commit has timed out.
   */
  void findAmong(RowKeys keys, StoreTimeoutException timeout) {
    pollLock.lock();
    try {
      reason = timeout;
      add(store.held(keys));
    } catch (RuntimeException failure) {
      warnProbeFailed(failure);
    } finally {
      pollLock.unlock();
    }
  }

  /** Tracks rows that were found locked. */
  void add(RowKeys rows) {
    pollLock.lock();
    try {
      RowKeys all = RowKeys.union(List.of(lockedRows, rows));
      if (all.size() > lockedRows.size()) {
        lockedRows = all;
      }
    } finally {
      pollLock.unlock();
    }
  }

  /** Defers a command that needs a locked row. */
  void defer(QueuedCommand<?> command) {
    defer(command, reason);
  }

  /**
   * Defers a command. If the command times out, {@code reason} becomes the cause of its exception.
   */
  void defer(QueuedCommand<?> command, @Nullable StoreTimeoutException reason) {
    command.defer(lockedRows, reason);
    size.incrementAndGet();
    waiting.add(command);
  }

  /** Returns a copy of the list of deferred commands. */
  List<QueuedCommand<?>> waiting() {
    return List.copyOf(waiting);
  }

  /** Removes a deferred command, and returns whether it was found. */
  boolean withdraw(QueuedCommand<?> command) {
    boolean waited = waiting.remove(command);
    if (waited) {
      size.decrementAndGet();
    }
    return waited;
  }

  /** Returns the number of deferred commands. */
  int size() {
    return size.get();
  }

  boolean isEmpty() {
    return waiting.isEmpty() && lockedRows == NONE;
  }

  /**
   * Checks the locked rows again if the polling interval has elapsed. Removes and returns the
   * deferred commands that can run again or have timed out.
   */
  List<QueuedCommand<?>> release() {
    boolean due = !isEmpty() && System.nanoTime() - lastPolled > POLL_INTERVAL.toNanos();
    if (!due || !pollLock.tryLock()) {
      return List.of();
    }
    try {
      lastPolled = System.nanoTime();
      lockedRows = stillLocked();
      List<QueuedCommand<?>> released = new ArrayList<>();
      for (QueuedCommand<?> each : waiting()) {
        boolean free = each.isDue() && !blocks(each);
        if ((free || each.deadline().isExpired()) && withdraw(each)) {
          released.add(each);
        }
      }
      return released;
    } finally {
      pollLock.unlock();
    }
  }

  private RowKeys stillLocked() {
    try {
      RowKeys still = lockedRows == NONE ? NONE : store.held(lockedRows);
      return still.size() == 0 ? NONE : still.size() < lockedRows.size() ? still : lockedRows;
    } catch (RuntimeException failure) {
      warnProbeFailed(failure);
      return NONE;
    }
  }

  private void warnProbeFailed(Throwable failure) {
    logger.warnPerExceptionClass(
        "the store could not report locked rows; they are treated as free", failure);
  }
}
