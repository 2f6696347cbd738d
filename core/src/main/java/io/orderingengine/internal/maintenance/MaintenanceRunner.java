package io.orderingengine.internal.maintenance;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the maintenance threads. An event relay delivers the events. Every other task
 * runs in its own {@link TaskLoop}, so a blocked task does not delay the others. Tasks need no
 * coordination between threads or processes, because their commits use optimistic checks.
 *
 * <p>Thread-safe. The monitor guards all fields. It is never held while waiting for a thread,
 * because a handler on that thread may call {@link #stop}.
 */
public final class MaintenanceRunner {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  private final Map<String, TaskLoop> loopsByThreadName = new LinkedHashMap<>();
  private @Nullable Runnable closeRelay;
  private boolean closed;

  /** Throws {@link IllegalStateException} if the runner is closed. */
  public synchronized void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the engine is closed");
    }
  }

  /**
   * Starts the tasks and the event relay, except for any that are already running.
   *
   * @param startRelay starts the relay and returns the action that closes it; null for no relay
   */
  public synchronized void start(
      List<PeriodicTask> tasks, @Nullable Supplier<Runnable> startRelay) {
    requireOpen();
    if (startRelay != null && closeRelay == null) {
      closeRelay = startRelay.get();
    }
    for (PeriodicTask task : tasks) {
      if (!loopsByThreadName.containsKey(task.threadName())) {
        var loop = new TaskLoop(task);
        loop.start();
        loopsByThreadName.put(task.threadName(), loop);
      }
    }
  }

  /** Runs a task without waiting for its interval. Does nothing if the task was not started. */
  public synchronized void wake(String threadName) {
    TaskLoop loop = loopsByThreadName.get(threadName);
    if (loop != null) {
      loop.wake();
    }
  }

  public synchronized boolean isRunning(String threadName) {
    return loopsByThreadName.containsKey(threadName);
  }

  /** Runs {@code start} unless the task with this thread name has been stopped. */
  public synchronized void ifRunning(String threadName, Runnable start) {
    if (isRunning(threadName)) {
      start.run();
    }
  }

  /** Stops one task, and does not wait for its thread. */
  public synchronized void cancel(String threadName) {
    TaskLoop loop = loopsByThreadName.remove(threadName);
    if (loop != null) {
      loop.stop();
    }
  }

  /** Stops all tasks and the event relay. They can be started again. */
  public void stop() {
    Runnable relay;
    List<TaskLoop> stopped;
    synchronized (this) {
      relay = closeRelay;
      closeRelay = null;
      stopped = stopLoops();
    }
    await(stopped, relay == null ? () -> {} : relay, STOP_TIMEOUT);
  }

  /**
   * Stops all tasks permanently.
   *
   * @param closeRelays closes all relays of the engine
   */
  public void close(Duration timeout, Runnable closeRelays) {
    List<TaskLoop> stopped;
    synchronized (this) {
      closed = true;
      closeRelay = null;
      stopped = stopLoops();
    }
    await(stopped, closeRelays, timeout.compareTo(STOP_TIMEOUT) < 0 ? timeout : STOP_TIMEOUT);
  }

  private List<TaskLoop> stopLoops() {
    List<TaskLoop> loops = List.copyOf(loopsByThreadName.values());
    loopsByThreadName.clear();
    loops.forEach(TaskLoop::stop);
    return loops;
  }

  /**
   * Closes the event relay and waits for the stopped threads to end. The wait lets a thread record
   * a refund that the provider has just accepted.
   */
  private static void await(List<TaskLoop> stopped, Runnable closeRelay, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    closeRelay.run();
    stopped.forEach(loop -> loop.await(deadline));
  }
}
