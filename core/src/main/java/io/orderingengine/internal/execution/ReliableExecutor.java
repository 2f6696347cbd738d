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
 * Wraps the application's executor so that no task is lost. The executor may block, or run a task
 * on the submitting thread, so the engine submits tasks on its own threads. Tasks that the executor
 * rejects, or does not start in time, run on other threads of the engine. Thread-safe.
 */
public final class ReliableExecutor implements Executor {
  private static final int THREADS = 8;

  /** How often to remove tasks that have started. */
  private static final long CLEAN_UP = Duration.ofSeconds(1).toNanos();

  private final Queue<Task> fresh = new ConcurrentLinkedQueue<>();
  private final Queue<Task> refused = new ConcurrentLinkedQueue<>();

  /** All tasks that have not started, and some that have, ordered by deadline. */
  private final Queue<Task> given = new ConcurrentLinkedQueue<>();

  /** Whether a thread watches the deadlines. */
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

  /** Ends the engine's threads once they have nothing to do. Later tasks still run. */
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

  /** Makes one thread watch the deadlines. */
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

  /** The oldest task that has not started. */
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
