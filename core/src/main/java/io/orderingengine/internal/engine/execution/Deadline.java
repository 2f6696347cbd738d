package io.orderingengine.internal.engine.execution;

import io.orderingengine.exception.StoreTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The deadline for running a command, including its preparatory reads. Measured with {@link
 * System#nanoTime}. Immutable.
 */
public record Deadline(Duration timeout, long nanoTime) {
  /**
   * How long a standalone query is retried. Short, because a user is typically waiting for the
   * result.
   */
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

  public static Deadline after(Duration timeout) {
    return new Deadline(timeout, System.nanoTime() + timeout.toNanos());
  }

  /**
   * Returns the deadline for a query that is not part of a command. Such a query gives up earlier
   * than a command, because the caller can safely repeat it.
   *
   * @param timeout the command timeout, which is the upper limit
   */
  public static Deadline ofQuery(Duration timeout) {
    return after(timeout.compareTo(QUERY_TIMEOUT) < 0 ? timeout : QUERY_TIMEOUT);
  }

  public boolean isExpired() {
    return remainingNanos() <= 0;
  }

  /**
   * Returns the exception for a command that timed out before it ran.
   *
   * @param reason what the command was waiting for
   */
  public StoreTimeoutException timeoutException(String reason, @Nullable Throwable cause) {
    return new StoreTimeoutException(
        "the command did not run within its timeout of "
            + timeout.toMillis() / 1_000.0
            + " s: "
            + reason,
        cause);
  }

  Duration remaining() {
    return Duration.ofNanos(Math.max(0, remainingNanos()));
  }

  public long remainingNanos() {
    return nanoTime - System.nanoTime();
  }
}
