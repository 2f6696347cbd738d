package io.orderingengine.internal.engine.execution.group;

import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.internal.engine.execution.CommandContext;
import io.orderingengine.internal.engine.execution.CompositeListener;
import io.orderingengine.spi.Grouping;
import io.orderingengine.support.WorkerPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * The queue of waiting commands, and the commit threads that run them in groups. A {@link
 * CommitThreadLimit} sets how many of the threads may work at once. {@link WaitingCommands} orders
 * the commands, and {@link LoadShedder} refuses those that would only time out.
 *
 * <p>A commit thread takes as many commands as fit into one commit. Another thread is woken when
 * the number of waiting commands reaches half the number of running commands. As a result, two
 * callers run in parallel, but a heavy load is not split into many small commits. An idle thread
 * also polls the queue, so that commands do not wait behind a slow commit.
 *
 * <p>Thread-safe. Only commit threads take the lock.
 */
final class CommandQueue {
  /** Applies to each class, so that new demand cannot take the others' places. */
  private static final int MAX_WAITING = 100_000;

  /** How often an idle commit thread polls for commands that are waiting behind a busy thread. */
  private static final long POLL_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();

  private static final Comparator<QueuedCommand<?>> BY_ARRIVAL =
      Comparator.comparingLong(command -> command.position);

  private final WaitingCommands waiting;
  private final LoadShedder shedder;
  private final AtomicInteger running = new AtomicInteger();
  private final ReentrantLock takeLock = new ReentrantLock();

  /** Whether a commit thread has been woken but has not yet taken commands from the queue. */
  private final AtomicBoolean wakeUpPending = new AtomicBoolean();

  private volatile long lastTaken = System.nanoTime();
  private final int maxRowsPerGroup;
  private final LockedRowTracker locked;
  private final GroupCommit groupCommit;
  private final CommitThreadLimit limit;
  private final WorkerPool commitThreads;
  private final LockTurns turns;
  private volatile boolean closed;

  CommandQueue(
      CommandContext context,
      RowCache rowCache,
      Grouping grouping,
      Duration timeout,
      CompositeListener listeners) {
    maxRowsPerGroup = grouping.rows();
    locked = new LockedRowTracker(context.store());
    waiting = new WaitingCommands(maxRowsPerGroup);
    shedder = new LoadShedder(timeout, System.nanoTime());
    limit = new CommitThreadLimit(grouping, System.nanoTime());
    commitThreads =
        new WorkerPool("ordering-engine-lane", grouping.lanes(), limit::threads, this::runGroup);
    var diagnosis = new TimeoutDiagnosis(shedder, commitThreads::waitsForConnection);
    groupCommit = new GroupCommit(context, rowCache, locked, listeners, shedder, diagnosis);
    turns =
        new LockTurns(context.store(), locked, groupCommit, maxRowsPerGroup, commitThreads::wake);
  }

  /**
   * Adds a command to the queue.
   *
   * @throws IllegalStateException if the engine is closed, or if the engine's store or clock has
   *     called back into the engine
   * @throws StoreUnavailableException if too many commands are waiting
   */
  void enqueue(QueuedCommand<?> command) {
    if (commitThreads.ownsCurrentThread() || turns.ownsCurrentThread()) {
      throw new IllegalStateException(
          "the engine was called from inside its own store or clock: reentrant calls are not allowed");
    }
    int ahead = waiting.sizeOfClass(command);
    if (command.isArrival()) {
      long now = System.nanoTime();
      shedder.admit(ahead, waiting.oldestArrivalAt(now), now);
    }
    if (ahead + locked.size() >= MAX_WAITING) {
      throw new StoreUnavailableException(
          MAX_WAITING + " commands are already waiting: try again later", shedder.warnOfOverload());
    }
    waiting.add(command);
    if (closed && waiting.remove(command)) {
      throw closedException();
    }
    if (!wake()) {
      failAll();
    }
  }

  /** Fails all queued commands. Called when no commit thread exists and none can be started. */
  private void failAll() {
    for (QueuedCommand<?> next : waiting.all().toList()) {
      if (waiting.remove(next)) {
        next.fail(
            new StoreUnavailableException(
                "no thread can be started to run the command:"
                    + " the JVM is out of memory or threads"));
      }
    }
  }

  /**
   * Wakes a commit thread if enough commands are waiting. Returns false if no commit thread exists
   * and none can be started.
   */
  private boolean wake() {
    boolean shouldWake = 2 * waiting.size() >= running.get() || !commitThreads.hasPollingWorker();
    if (!shouldWake || !wakeUpPending.compareAndSet(false, true)) {
      return true;
    }
    if (!commitThreads.hasFreeWorker()) {
      limit.recordSaturation();
    }
    boolean hasThread = commitThreads.wake();
    if (!hasThread) {
      wakeUpPending.set(false);
    }
    return hasThread;
  }

  /**
   * Removes a command that is queued or is waiting for a locked row, and returns whether it was
   * found.
   */
  private boolean withdraw(QueuedCommand<?> command) {
    return waiting.remove(command) || locked.withdraw(command);
  }

  /**
   * Fails a command whose deadline has passed, and returns true, unless a group is running it. The
   * command may be in no queue, if memory ran out while it was deferred or released.
   */
  boolean failTimedOut(QueuedCommand<?> command) {
    // Searching a long queue for a running command would take time from the commit threads.
    boolean isIdle =
        command.runningGroups.get() > 0
            ? locked.withdraw(command)
            : (withdraw(command) || command.runningGroups.get() == 0);
    if (isIdle) {
      groupCommit.timeOut(command);
    }
    return isIdle;
  }

  private long runGroup() {
    List<QueuedCommand<?>> group = new ArrayList<>();
    try {
      take(group);
      groupCommit.run(group);
    } catch (Error failure) {
      for (int i = 0; i < group.size(); i++) { // allocates nothing, because the heap may be full
        group.get(i).fail(failure);
      }
    } finally {
      running.addAndGet(-group.size());
    }
    for (int i = 0; i < group.size(); i++) {
      group.get(i).runningGroups.decrementAndGet();
    }
    if (!group.isEmpty()) {
      limit.recordGroup(group.size(), System.nanoTime());
    }
    if (closed && locked.size() == 0) {
      return group.isEmpty()
          ? WorkerPool.NOTHING_TO_DO
          : 0; // no command is waiting for a locked row
    }
    List<QueuedCommand<?>> released = locked.release();
    released.forEach(waiting::add);
    turns.wake();
    if (!group.isEmpty() || !released.isEmpty()) {
      return 0;
    }
    boolean isBusy =
        running.get() > 0
            || !locked.isEmpty()
            || System.nanoTime() - lastTaken < POLL_INTERVAL_NANOS;
    return isBusy ? POLL_INTERVAL_NANOS : WorkerPool.NOTHING_TO_DO;
  }

  /**
   * Moves as many commands as fit into one commit into {@code group}, in the order of their
   * arrival.
   */
  private void take(List<QueuedCommand<?>> group) {
    takeLock.lock();
    try {
      wakeUpPending.set(false);
      long sum = 0;
      for (QueuedCommand<?> next = waiting.next(); next != null; next = waiting.next()) {
        sum += next.rows();
        if (sum > maxRowsPerGroup && !group.isEmpty()) {
          break;
        }
        group.add(next); // before dequeuing, because add() can run out of memory
        running.incrementAndGet();
        next.runningGroups.incrementAndGet();
        if (!waiting.take(next)) {
          group.remove(group.size() - 1);
          running.decrementAndGet();
          next.runningGroups.decrementAndGet();
        }
      }
      if (!group.isEmpty()) {
        lastTaken = System.nanoTime();
      }
    } finally {
      takeLock.unlock();
    }
    if (waiting.size() > 0) {
      wake();
    }
    group.sort(BY_ARRIVAL);
  }

  /**
   * Closes the queue. New and queued commands are rejected, and each commit thread ends after
   * committing its last group.
   */
  void close() {
    closed = true;
    Stream.concat(waiting.all(), locked.waiting().stream())
        .filter(this::withdraw)
        .forEach(command -> command.fail(closedException()));
    turns.close();
    commitThreads.close();
  }

  private static IllegalStateException closedException() {
    return new IllegalStateException("the engine is closed");
  }
}
