package io.orderingengine.internal.engine.execution;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.support.ExponentialBackoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Retries transactions and reads until a deadline, with exponential backoff and full jitter. The
 * number of attempts is limited for conflicts, but not for locks, or while the store is
 * unavailable. Thread-safe.
 *
 * <p>The thread's interrupt flag is cleared before each attempt and restored on return, because
 * databases and pools would abort the call or swallow the interrupt. An attempt that fails while
 * the thread is interrupted is retried.
 */
public final class RetryPolicy {
  private static final int MAX_ATTEMPTS = 100;
  private static final Duration NO_TIMEOUT = Duration.ofDays(365);
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMillis(1), Duration.ofMillis(64));

  private final Duration timeout;
  private final boolean forJoinedTransaction;

  public RetryPolicy(Duration timeout) {
    this(timeout, false);
  }

  private RetryPolicy(Duration timeout, boolean forJoinedTransaction) {
    this.timeout = timeout;
    this.forJoinedTransaction = forJoinedTransaction;
  }

  /**
   * Returns a policy for work in the application's transaction. This policy does not retry after an
   * interrupt, because the interrupt might have ended the transaction. It also does not retry after
   * a lock timeout, because the store has already waited until the deadline.
   */
  public static RetryPolicy forJoinedTransaction(Duration timeout) {
    return new RetryPolicy(timeout, true);
  }

  /** Returns the deadline of work that begins now. */
  public Deadline deadline() {
    return Deadline.after(timeout);
  }

  /**
   * Runs the work, and retries transient failures. If the last attempt fails, the earlier conflicts
   * are added to its exception as suppressed exceptions.
   */
  public <R extends @Nullable Object> R run(Supplier<R> work) {
    return run(deadline(), work);
  }

  public <R extends @Nullable Object> R run(Deadline deadline, Supplier<R> work) {
    return run(deadline, RetryPolicy::isTransient, !forJoinedTransaction, work);
  }

  /**
   * Runs a command or its lookup with retries. Also retries lock timeouts, unless the command runs
   * in the application's transaction.
   */
  public <R> R runCommand(Deadline deadline, Supplier<R> command) {
    return runCommand(deadline, failure -> false, command);
  }

  /** Like {@link #runCommand(Deadline, Supplier)}, but does not retry a hopeless failure. */
  <R> R runCommand(Deadline deadline, Predicate<StoreException> isHopeless, Supplier<R> command) {
    return run(
        deadline,
        failure ->
            (isTransient(failure) && !isHopeless.test(failure))
                || (!forJoinedTransaction && failure instanceof StoreTimeoutException),
        !forJoinedTransaction,
        command);
  }

  /**
   * Commits precomputed changes with retries. A failed optimistic check is not retried, because the
   * same changes would fail again.
   */
  public void commit(Runnable commit) {
    run(
        deadline(),
        failure -> isTransient(failure) && !(failure instanceof StoreGuardException),
        !forJoinedTransaction,
        () -> {
          commit.run();
          return null;
        });
  }

  /** Runs work that may take longer than any timeout, and retries only conflicts. */
  public static <R> R retryConflicts(int maxAttempts, Supplier<R> work) {
    var attempts = new AtomicInteger();
    return run(
        Deadline.after(NO_TIMEOUT),
        failure ->
            failure instanceof StoreConflictException && attempts.incrementAndGet() < maxAttempts,
        false,
        work);
  }

  public static boolean isTransient(StoreException failure) {
    return failure instanceof StoreConflictException
        || failure instanceof StoreUnavailableException;
  }

  /** Runs the work. Failures that match {@code isRetryable} are retried until the deadline. */
  public static <R extends @Nullable Object> R run(
      Deadline deadline, Predicate<StoreException> isRetryable, Supplier<R> work) {
    return run(deadline, isRetryable, true, work);
  }

  private static <R extends @Nullable Object> R run(
      Deadline deadline,
      Predicate<StoreException> isRetryable,
      boolean retryAfterInterrupt,
      Supplier<R> work) {
    List<StoreException> conflicts = new ArrayList<>(0);
    int pauses = 0;
    long paused = 0;
    boolean interrupted = false;
    try {
      while (true) {
        interrupted |= Thread.interrupted();
        try {
          return work.get();
        } catch (StoreException failure) {
          boolean failedByInterrupt = retryAfterInterrupt && Thread.currentThread().isInterrupted();
          if (deadline.isExpired()
              || paused > deadline.timeout().toNanos()
              || !(failedByInterrupt
                  || (conflicts.size() < MAX_ATTEMPTS - 1 && isRetryable.test(failure)))) {
            conflicts.forEach(failure::addSuppressed);
            throw failure;
          }
          if (!failedByInterrupt) {
            if (!(failure instanceof StoreUnavailableException
                || failure instanceof StoreTimeoutException)) {
              conflicts.add(failure);
            }
            paused += pause(++pauses);
          }
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Sleeps for a random backoff, and returns the intended duration in nanoseconds. Tests can end
   * the sleep early by unparking the thread.
   */
  private static long pause(int attempt) {
    long maxNanos = BACKOFF.delay(attempt).toNanos();
    long nanos = ThreadLocalRandom.current().nextLong(maxNanos);
    LockSupport.parkNanos(nanos);
    return nanos;
  }
}
