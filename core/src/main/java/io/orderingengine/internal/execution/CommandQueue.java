package io.orderingengine.internal.execution;

import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.spi.Grouping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * The queue of waiting commands, and the commit threads that run them in groups. A {@link
 * CommitThreadLimit} sets how many of the threads may work at once.
 *
 * <p>A commit thread takes as many commands as fit into one commit. Another thread is woken when at
 * least half as many commands are waiting as are running. As a result, two callers run in parallel,
 * but a heavy load is not split into many small commits. An idle thread also polls the queue, so
 * that commands do not wait behind a slow commit.
 *
 * <p>Thread-safe. Only commit threads take the lock.
 */
final class CommandQueue {
  private static final int MAX_WAITING = 100_000;

  /** How often an idle commit thread polls for commands that are waiting behind a busy thread. */
  private static final long LOOK_AGAIN = Duration.ofMillis(50).toNanos();

  private final Queue<QueuedCommand<?>> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();
  private final AtomicInteger running = new AtomicInteger();
  private final ReentrantLock taking = new ReentrantLock();

  /** Whether a commit thread has been woken but has not yet taken its group. */
  private final AtomicBoolean coming = new AtomicBoolean();

  private volatile long lastTaken = System.nanoTime();
  private final int rows;
  private final LockedRows locked;
  private final GroupCommit groups;
  private final CommitThreadLimit limit;
  private final Workers lanes;
  private volatile boolean closed;

  CommandQueue(CommandContext context, RowCache memory, Grouping grouping, Listeners listeners) {
    rows = grouping.rows();
    locked = new LockedRows(context.store());
    groups = new GroupCommit(context, memory, locked, listeners);
    limit = new CommitThreadLimit(grouping, System.nanoTime());
    lanes = new Workers("ordering-engine-lane", grouping.lanes(), limit::lanes, this::runGroup);
  }

  /**
   * Adds a command to the queue.
   *
   * @throws IllegalStateException if the engine is closed, or if the engine's store or clock has
   *     called back into the engine
   * @throws StoreUnavailableException if too many commands are waiting
   */
  void enter(QueuedCommand<?> command) {
    if (lanes.isCalling()) {
      throw new IllegalStateException(
          "the engine was called from inside its own store or clock: reentrant calls are not allowed");
    }
    if (size.get() + locked.size() >= MAX_WAITING) {
      throw new StoreUnavailableException(
          MAX_WAITING + " commands are already waiting: try again later");
    }
    add(command);
    if (closed && remove(command)) {
      throw closed();
    }
    if (!wake()) {
      failAll();
    }
  }

  /** Fails all queued commands. Called when no commit thread exists and none can be started. */
  private void failAll() {
    for (QueuedCommand<?> next : waiting) {
      if (remove(next)) {
        next.fail(
            new StoreUnavailableException(
                "no thread can be started to run the command:"
                    + " the JVM is out of memory or threads"));
      }
    }
  }

  private void add(QueuedCommand<?> command) {
    size.incrementAndGet();
    waiting.add(command);
  }

  private boolean remove(QueuedCommand<?> command) {
    boolean removed = waiting.remove(command);
    if (removed) {
      size.decrementAndGet();
    }
    return removed;
  }

  /**
   * Wakes a commit thread if enough commands are waiting. Returns false if no commit thread exists
   * and none can be started.
   */
  private boolean wake() {
    boolean isWorthIt = 2 * size.get() >= running.get() || !lanes.oneLooksSoon();
    if (!isWorthIt || !coming.compareAndSet(false, true)) {
      return true;
    }
    if (!lanes.isOneFree()) {
      limit.wantMore();
    }
    boolean oneWorks = lanes.wake();
    if (!oneWorks) {
      coming.set(false);
    }
    return oneWorks;
  }

  /**
   * Removes a command that is queued or is waiting for a locked row, and returns whether it was
   * found.
   */
  boolean withdraw(QueuedCommand<?> command) {
    return remove(command) || locked.withdraw(command);
  }

  /** Fails a command that was withdrawn because it timed out. */
  void failLate(QueuedCommand<?> command) {
    command.fail(groups.late(command));
  }

  private long runGroup() {
    List<QueuedCommand<?>> group = new ArrayList<>();
    try {
      take(group);
      groups.run(group);
    } catch (Error failure) {
      group.forEach(member -> member.fail(failure));
    } finally {
      running.addAndGet(-group.size());
    }
    if (!group.isEmpty()) {
      limit.ended(group.size(), System.nanoTime());
    }
    if (closed && locked.size() == 0) {
      return group.isEmpty() ? Workers.NOTHING_TO_DO : 0; // no command is waiting for a locked row
    }
    List<QueuedCommand<?>> released = locked.release();
    released.forEach(this::add);
    if (!group.isEmpty() || !released.isEmpty()) {
      return 0;
    }
    boolean isBusy =
        running.get() > 0 || !locked.isEmpty() || System.nanoTime() - lastTaken < LOOK_AGAIN;
    return isBusy ? LOOK_AGAIN : Workers.NOTHING_TO_DO;
  }

  /** Moves the oldest queued commands into {@code group}, as many as fit into one commit. */
  private void take(List<QueuedCommand<?>> group) {
    taking.lock();
    try {
      coming.set(false);
      long sum = 0;
      for (QueuedCommand<?> next = waiting.peek(); next != null; next = waiting.peek()) {
        sum += next.rows();
        if (sum > rows && !group.isEmpty()) {
          break;
        }
        group.add(next); // add before removing, because adding can run out of memory
        running.incrementAndGet();
        if (!remove(next)) {
          group.remove(group.size() - 1);
          running.decrementAndGet();
        }
      }
      if (!group.isEmpty()) {
        lastTaken = System.nanoTime();
      }
    } finally {
      taking.unlock();
    }
    if (!waiting.isEmpty()) {
      wake();
    }
  }

  /** Rejects new and queued commands, and ends each commit thread after its last group. */
  void close() {
    closed = true;
    Stream.concat(waiting.stream(), locked.waiting().stream())
        .filter(this::withdraw)
        .forEach(left -> left.fail(closed()));
    lanes.close();
  }

  private static IllegalStateException closed() {
    return new IllegalStateException("the engine is closed");
  }
}
