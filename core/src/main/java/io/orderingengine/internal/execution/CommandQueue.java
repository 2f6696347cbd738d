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
 * The command queue, and the threads that run groups from it, one per lane; a {@link
 * CommitThreadLimit} tells how many may work. A lane takes as many waiting commands as can share a
 * commit. Another lane is woken when at least half as many commands are waiting as running: two
 * callers run in parallel, but a crowd is not split into many small commits. For those who come
 * during a slow commit, a free lane looks again soon. Thread-safe; only lanes take the lock.
 */
final class CommandQueue {
  private static final int MAX_WAITING = 100_000;

  /** How long a busy lane may keep commands waiting while another one is free. */
  private static final long LOOK_AGAIN = Duration.ofMillis(50).toNanos();

  private final Queue<QueuedCommand<?>> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();
  private final AtomicInteger running = new AtomicInteger();
  private final ReentrantLock taking = new ReentrantLock();

  /** Whether a lane was woken that has not taken its group yet. */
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
   * @throws IllegalStateException if the engine is closed, or was called by its own store or clock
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

  /** Fails all commands that wait for a lane, because there is none, and none can be started. */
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

  /** Wakes a lane if there is enough work for it; returns false if no lane can run. */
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

  /** Removes a command that is queued or waits for a row. */
  boolean withdraw(QueuedCommand<?> command) {
    return remove(command) || locked.withdraw(command);
  }

  /** Fails a withdrawn command that has timed out. */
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
      return group.isEmpty() ? Workers.NOTHING_TO_DO : 0; // no command needs the locked rows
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

  /** Takes the oldest commands, as many as can share a commit. */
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
        group.add(next); // before it is removed: this may fail for lack of memory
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

  /** Rejects new commands and queued ones, and ends each lane after its last group. */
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
