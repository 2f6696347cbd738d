package io.orderingengine.jdbi.transaction;

import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how long the call on each thread may still wait for locks in the host's transaction.
 * Thread-safe.
 */
final class LockWaits {
  /** For calls of the store that the engine has not made. */
  private static final Duration DEFAULT = Duration.ofSeconds(10);

  /** Waits are rounded up to this, so that the database sees few different statements. */
  static final Duration STEP = Duration.ofMillis(50);

  @SuppressWarnings("ThreadLocalUsage") // one for each store
  private final ThreadLocal<@Nullable Limit> current = new ThreadLocal<>();

  private final @Nullable Duration lockTimeout;

  /**
   * Creates the limits of a store.
   *
   * @param lockTimeout the host's limit for each call, which replaces the engine's; or null
   */
  LockWaits(@Nullable Duration lockTimeout) {
    this.lockTimeout = lockTimeout;
  }

  /** The end of a call's waiting, on the JVM's monotonic clock. */
  record Limit(long nanoTime) {
    boolean isOver() {
      return nanoTime - System.nanoTime() <= 0;
    }

    /** Returns the time that is left, rounded up. It is never zero, which may mean no limit. */
    Duration left() {
      long nanos = Math.max(1, nanoTime - System.nanoTime());
      return STEP.multipliedBy((nanos - 1) / STEP.toNanos() + 1);
    }
  }

  /** Runs the steps of one call. A nested call shares the limit of the outer one. */
  <R extends @Nullable Object> R atMost(Duration timeout, Supplier<R> steps) {
    if (current.get() != null) {
      return steps.get();
    }
    current.set(after(timeout));
    try {
      return steps.get();
    } finally {
      current.remove();
    }
  }

  Limit limit() {
    Limit limit = current.get();
    return limit == null ? after(DEFAULT) : limit;
  }

  private Limit after(Duration timeout) {
    return new Limit(System.nanoTime() + (lockTimeout == null ? timeout : lockTimeout).toNanos());
  }
}
