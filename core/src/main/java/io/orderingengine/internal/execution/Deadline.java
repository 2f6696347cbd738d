package io.orderingengine.internal.execution;

import io.orderingengine.exception.StoreTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The time by which a command must have run, with all that it reads first, on the JVM's monotonic
 * clock. Immutable.
 */
public record Deadline(Duration timeout, long nanoTime) {
  /** How long a caller's query is retried: somebody is waiting for a page. */
  private static final Duration QUERY = Duration.ofSeconds(2);

  public static Deadline after(Duration timeout) {
    return new Deadline(timeout, System.nanoTime() + timeout.toNanos());
  }

  /**
   * The deadline of a query that belongs to no command. It can be repeated at no risk, and so gives
   * up earlier.
   *
   * @param timeout that of commands
   */
  public static Deadline ofQuery(Duration timeout) {
    return after(timeout.compareTo(QUERY) < 0 ? timeout : QUERY);
  }

  boolean isOver() {
    return nanosLeft() <= 0;
  }

  /** The exception for a command that did not run in time, with the cause if it is known. */
  StoreTimeoutException exception(@Nullable StoreTimeoutException reason) {
    return new StoreTimeoutException(
        "the command did not run within its timeout of " + timeout.toMillis() / 1_000.0 + " s",
        reason);
  }

  Duration left() {
    return Duration.ofNanos(Math.max(0, nanosLeft()));
  }

  long nanosLeft() {
    return nanoTime - System.nanoTime();
  }
}
