package io.orderingengine.support;

import java.time.Duration;

/**
 * A retry delay that doubles after each failure, up to a maximum. Callers that need jitter add it
 * to the result. Immutable.
 *
 * @param initial the delay after the first failure
 * @param max the longest delay; at most about a million times {@code initial}
 */
public record ExponentialBackoff(Duration initial, Duration max) {
  /** Limits the exponent, so that the delay cannot overflow. */
  private static final int MAX_DOUBLINGS = 20;

  /** Returns the delay after the given number of failures, which must be at least 1. */
  public Duration delay(long failures) {
    Duration delay = initial.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS));
    return delay.compareTo(max) < 0 ? delay : max;
  }
}
