package io.orderingengine.internal.isolation;

import io.orderingengine.support.WorkItem;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Watches one task's calls into the application, and reports those that outlast their lease. Has no
 * thread: a call's lease is checked when somebody asks. Thread-safe.
 */
public final class Watchdog {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.maintenance");

  /** The least real time before an interrupt, because a late answer is better than none. */
  private static final Duration MIN_TIME_TO_INTERRUPT = Duration.ofMinutes(5);

  private final InstantSource clock;
  private final Set<Call> running = ConcurrentHashMap.newKeySet();

  public Watchdog(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Runs the application's code on the calling thread.
   *
   * @param handler the name of that code in messages
   * @throws TimeoutException if the call has failed because this class interrupted it
   */
  public <R extends @Nullable Object> R call(
      String handler, WorkItem item, Duration lease, Callable<R> code) throws Exception {
    var call = new Call(handler, item, lease);
    running.add(call);
    try {
      return code.call();
    } catch (Exception failure) {
      if (call.end()) {
        throw call.timeout(failure);
      }
      throw failure;
    } finally {
      var unused = call.end();
      running.remove(call);
    }
  }

  /** Returns a failure for each call that has outlasted its lease. Logs each call once. */
  public List<Throwable> check() {
    if (running.isEmpty()) {
      return List.of();
    }
    Instant now = clock.instant();
    return running.stream()
        .filter(call -> call.isOverdue(now))
        .<Throwable>map(Call::report)
        .toList();
  }

  /** Returns whether a thread is in a call that has outlasted its lease. */
  public boolean isOverdue(Thread thread) {
    return running.stream()
        .anyMatch(call -> call.thread.equals(thread) && call.isOverdue(clock.instant()));
  }

  /** Returns the number of running calls for an item. */
  public long callsFor(WorkItem item) {
    return running.stream().filter(call -> call.item.equals(item)).count();
  }

  /** Interrupts all calls, because the engine is closing. */
  public void interruptAll() {
    running.forEach(Call::interrupt);
  }

  private final class Call {
    private final String handler;
    private final WorkItem item;
    private final Duration lease;
    private final Thread thread = Thread.currentThread();
    private final Instant start = clock.instant();
    private final long startNanos = System.nanoTime();
    private final AtomicBoolean wasLogged = new AtomicBoolean();
    private boolean hasEnded;
    private boolean wasInterrupted;

    Call(String handler, WorkItem item, Duration lease) {
      this.handler = handler;
      this.item = item;
      this.lease = lease;
    }

    /** Uses both times, because leases follow the engine's clock, which can be set back. */
    boolean isOverdue(Instant now) {
      return hasRunFor(lease) || Duration.between(start, now).compareTo(lease) >= 0;
    }

    private boolean hasRunFor(Duration time) {
      return System.nanoTime() - startNanos >= time.toNanos();
    }

    TimeoutException report() {
      TimeoutException timeout = timeout(null);
      timeout.setStackTrace(thread.getStackTrace());
      if (!wasLogged.getAndSet(true)) {
        LOGGER.log(Level.WARNING, timeout.getMessage(), timeout);
      }
      if (hasRunFor(lease) && hasRunFor(MIN_TIME_TO_INTERRUPT)) {
        interrupt();
      }
      return timeout;
    }

    TimeoutException timeout(@Nullable Throwable cause) {
      var timeout =
          new TimeoutException(
              "the %s has not returned for %s within %s s"
                  .formatted(handler, item, lease.toMillis() / 1_000.0));
      timeout.initCause(cause);
      return item.attachTo(timeout);
    }

    synchronized void interrupt() {
      if (!hasEnded && !wasInterrupted) {
        wasInterrupted = true;
        thread.interrupt();
      }
    }

    /** Clears this class's interrupt, and returns whether there was one. */
    synchronized boolean end() {
      if (wasInterrupted && !hasEnded) {
        Thread.interrupted();
      }
      hasEnded = true;
      return wasInterrupted;
    }
  }
}
