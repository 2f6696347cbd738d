package io.orderingengine.internal.execution;

import io.orderingengine.check.ThrottledLogger;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the application's executor so that no task is lost. Tasks are submitted from the engine's
 * own threads, because the executor may block or may run a task on the submitting thread. If the
 * executor rejects a task or does not start it in time, a fallback thread runs the task.
 * Thread-safe.
 */
public final class ReliableExecutor implements Executor {
  private static final int THREADS = 8;

  /** How often started tasks are removed from the queue of tracked tasks. */
  private static final long CLEAN_UP = Duration.ofSeconds(1).toNanos();

  private final Queue<Task> fresh = new ConcurrentLinkedQueue<>();
  private final Queue<Task> refused = new ConcurrentLinkedQueue<>();

  /**
   * The tasks in deadline order. Contains every task that has not started; started tasks are
   * removed lazily.
   */
  private final Queue<Task> given = new ConcurrentLinkedQueue<>();

  /** Whether a fallback thread is monitoring the tasks' deadlines. */
  private final AtomicBoolean watched = new AtomicBoolean();

  private final Workers givers = new Workers("ordering-engine-async", THREADS, this::give);
  private final Workers rescuers = new Workers("ordering-engine-rescue", THREADS, this::rescue);
  private final ThrottledLogger logger =
      new ThrottledLogger(System.getLogger("io.orderingengine.execution"));
  private final Executor host;
  private final Duration patience;

  /**
   * Wraps an executor.
   *
   * @param patience how long the executor may take to start a task
   */
  public ReliableExecutor(Executor host, Duration patience) {
    this.host = host;
    this.patience = patience;
  }

  @Override
  public void execute(Runnable task) {
    var next = new Task(task, Deadline.after(patience));
    given.add(next);
    fresh.add(next);
    watch();
    if (!givers.wake()) {
      next.run();
    }
  }

  /**
   * Ends the engine's threads as soon as they are idle. Tasks that are submitted later still run.
   */
  public void close() {
    givers.close();
    rescuers.close();
  }

  private long give() {
    Task task = fresh.poll();
    if (task == null) {
      return Workers.NOTHING_TO_DO;
    }
    try {
      host.execute(task);
    } catch (RuntimeException | Error refusal) {
      logger.warnPerExceptionClass(
          "the executor rejected a task; an engine thread runs it instead", refusal);
      refused.add(task);
      rescuers.wake();
    }
    return 0;
  }

  /** Ensures that one fallback thread monitors the tasks' deadlines. */
  private void watch() {
    if (!given.isEmpty() && watched.compareAndSet(false, true)) {
      rescuers.wake();
    }
  }

  private long rescue() {
    Task next = refused.poll();
    Task task = next == null ? oldest() : next;
    if (task != null && next == null && !task.deadline.isOver()) {
      return Math.min(task.deadline.nanosLeft(), CLEAN_UP);
    }
    watched.set(false);
    watch();
    if (task == null) {
      return Workers.NOTHING_TO_DO;
    }
    task.run();
    return 0;
  }

  /** Returns the oldest task that has not started, or null if there is none. */
  private @Nullable Task oldest() {
    Task oldest = given.peek();
    while (oldest != null && oldest.hasBegun()) {
      given.remove(oldest);
      oldest = given.peek();
    }
    return oldest;
  }

  /** A task that runs once, on whichever thread starts it first. */
  private static final class Task implements Runnable {
    final Deadline deadline;
    private final AtomicReference<@Nullable Runnable> work;

    Task(Runnable work, Deadline deadline) {
      this.work = new AtomicReference<>(work);
      this.deadline = deadline;
    }

    boolean hasBegun() {
      return work.get() == null;
    }

    @Override
    public void run() {
      Runnable mine = work.getAndSet(null);
      if (mine != null) {
        mine.run();
      }
    }
  }
}
