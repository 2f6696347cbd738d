package io.orderingengine.internal.engine.execution;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Counts the running calls, so that closing the engine can reject new calls and wait for the
 * running ones. Thread-safe.
 *
 * <p>A call increments its counter and then reads the {@code closed} flag. The closing thread sets
 * the flag and then sums the counters. So either the call is rejected, or the sum includes it. The
 * sum may also include calls that have just ended.
 */
public final class EngineLifecycle {
  private static final int STRIPES = 64;
  private static final int STRIPE_PADDING = 16;
  private static final long POLL_INTERVAL_NANOS = Duration.ofMillis(1).toNanos();

  private final AtomicIntegerArray running = new AtomicIntegerArray(STRIPES * STRIPE_PADDING);
  private final AtomicBoolean closed = new AtomicBoolean();

  /**
   * Runs a call, and counts it as running until it returns.
   *
   * @throws IllegalStateException if the engine is closed
   */
  public <R> R track(Supplier<R> call) {
    begin();
    try {
      return call.get();
    } finally {
      end();
    }
  }

  /** Starts an async call, and counts it as running until its stage completes. */
  public <R> CompletionStage<R> trackAsync(Supplier<CompletionStage<R>> call) {
    begin();
    try {
      return call.get().whenComplete((result, failure) -> end());
    } catch (RuntimeException | Error refused) {
      end();
      throw refused;
    }
  }

  private void begin() {
    running.incrementAndGet(stripe());
    if (closed.get()) {
      end();
      throw new IllegalStateException("the engine is closed");
    }
  }

  private void end() {
    running.decrementAndGet(stripe());
  }

  private static int stripe() {
    return System.identityHashCode(Thread.currentThread()) % STRIPES * STRIPE_PADDING;
  }

  /**
   * Rejects all further calls.
   *
   * @return false if this method was called before
   */
  public boolean close() {
    return closed.compareAndSet(false, true);
  }

  /**
   * Waits until all running calls have ended or the timeout elapses. Keeps waiting if interrupted.
   */
  public void await(Duration timeout) {
    Deadline deadline = Deadline.after(timeout);
    boolean interrupted = false;
    while (isRunning() && !deadline.isExpired()) {
      LockSupport.parkNanos(POLL_INTERVAL_NANOS);
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isRunning() {
    int sum = 0;
    for (int i = 0; i < running.length(); i += STRIPE_PADDING) {
      sum += running.get(i);
    }
    return sum > 0;
  }
}
