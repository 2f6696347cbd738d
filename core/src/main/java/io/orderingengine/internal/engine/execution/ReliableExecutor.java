package io.orderingengine.internal.engine.execution;

import io.orderingengine.support.ThrottledLogger;
import io.orderingengine.support.WorkerPool;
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

  /** How often started tasks are removed from the queue. */
  private static final long CLEANUP_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  private final Queue<Task> unsubmitted = new ConcurrentLinkedQueue<>();
  private final Queue<Task> rejected = new ConcurrentLinkedQueue<>();

  /**
   * The tasks in deadline order. Contains every task that has not started; started tasks are
   * removed lazily.
   */
  private final Queue<Task> tracked = new ConcurrentLinkedQueue<>();

  /** Whether a fallback thread is monitoring the tasks' deadlines. */
  private final AtomicBoolean watched = new AtomicBoolean();

  private final WorkerPool submitThreads =
      new WorkerPool("ordering-engine-async", THREADS, this::submitNext);
  private final WorkerPool fallbackThreads =
      new WorkerPool("ordering-engine-rescue", THREADS, this::runRejectedOrOverdue);
  private final ThrottledLogger logger =
      new ThrottledLogger(System.getLogger("io.orderingengine.execution"));
  private final Executor delegate;
  private final Duration startTimeout;

  /**
   * Wraps an executor.
   *
   * @param startTimeout how long the executor may take to start a task
   */
  public ReliableExecutor(Executor delegate, Duration startTimeout) {
    this.delegate = delegate;
    this.startTimeout = startTimeout;
  }

  @Override
  public void execute(Runnable task) {
    var next = new Task(task, Deadline.after(startTimeout));
    tracked.add(next);
    unsubmitted.add(next);
    watch();
    if (!submitThreads.wake()) {
      next.run();
    }
  }

  /**
   * Ends the engine's threads as soon as they are idle. Tasks that are submitted later still run.
   */
  public void close() {
    submitThreads.close();
    fallbackThreads.close();
  }

  private long submitNext() {
    Task task = unsubmitted.poll();
    if (task == null) {
      return WorkerPool.NOTHING_TO_DO;
    }
    try {
      delegate.execute(task);
    } catch (RuntimeException | Error rejection) {
      logger.warnPerExceptionClass(
          "the executor rejected a task; an engine thread runs it instead", rejection);
      rejected.add(task);
      fallbackThreads.wake();
    }
    return 0;
  }

  /** Ensures that one fallback thread monitors the tasks' deadlines. */
  private void watch() {
    if (!tracked.isEmpty() && watched.compareAndSet(false, true)) {
      fallbackThreads.wake();
    }
  }

  private long runRejectedOrOverdue() {
    Task next = rejected.poll();
    Task task = next == null ? oldest() : next;
    if (task != null && next == null && !task.deadline.isExpired()) {
      return Math.min(task.deadline.remainingNanos(), CLEANUP_INTERVAL_NANOS);
    }
    watched.set(false);
    watch();
    if (task == null) {
      return WorkerPool.NOTHING_TO_DO;
    }
    task.run();
    return 0;
  }

  /** Returns the oldest task that has not started, or null if there is none. */
  private @Nullable Task oldest() {
    Task oldest = tracked.peek();
    while (oldest != null && oldest.hasStarted()) {
      tracked.remove(oldest);
      oldest = tracked.peek();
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

    boolean hasStarted() {
      return work.get() == null;
    }

    @Override
    public void run() {
      Runnable claimed = work.getAndSet(null);
      if (claimed != null) {
        claimed.run();
      }
    }
  }
}
