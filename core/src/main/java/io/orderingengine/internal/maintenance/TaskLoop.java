package io.orderingengine.internal.maintenance;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.orderingengine.support.FailureStreak;
import java.util.concurrent.Semaphore;

/** Repeats one maintenance task on a daemon thread until it is stopped. Thread-safe. */
final class TaskLoop {
  private final PeriodicTask task;
  private final FailureStreak streak;
  private final Thread thread;
  private final Semaphore wakeUps = new Semaphore(0);
  private volatile boolean stopped;

  TaskLoop(PeriodicTask task) {
    this.task = task;
    streak = task.failures().addLoop();
    thread = new Thread(null, this::repeat, "ordering-engine-" + task.threadName(), 0, false);
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  private void repeat() {
    boolean isDue = task.delay().isZero();
    while (!stopped) {
      try {
        if (!isDue) {
          isDue = true;
          var unused = wakeUps.tryAcquire(task.delay().toNanos(), NANOSECONDS);
        }
        boolean hasMore = new TaskRun(task.name(), streak, () -> stopped).execute(task.batch());
        // A handler or a store may have left an interrupt, which ends a run early.
        if (!Thread.interrupted() && !hasMore) {
          var unused = wakeUps.tryAcquire(task.interval().toNanos(), NANOSECONDS);
          wakeUps.drainPermits();
        }
      } catch (InterruptedException | OutOfMemoryError ignored) {
        // Keep running until stop() is called.
      }
    }
  }

  /** Ends the current pause between runs. If the task is running, skips the next pause instead. */
  void wake() {
    wakeUps.release();
  }

  /** Asks the task to end after its current batch or refund. */
  void stop() {
    stopped = true;
    wake();
  }

  /**
   * Waits for the thread to end, and interrupts it at the deadline. Does nothing if called on the
   * task's own thread.
   *
   * @param deadline a value of {@link System#nanoTime}
   */
  void await(long deadline) {
    if (thread.equals(Thread.currentThread())) {
      return;
    }
    try {
      NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
  }
}
