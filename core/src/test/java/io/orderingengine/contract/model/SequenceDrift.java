package io.orderingengine.contract.model;

import java.time.Duration;
import java.time.Instant;

/**
 * The microseconds by which the engine dates an order's change after the previous change while the
 * clock stands. The model dates each change by its clock, and {@code BooksContract} tests the
 * sequence. Such a change gives its time to the balance, stock and coupons that it writes, and a
 * new order follows its balance. All other times, such as deadlines, are compared exactly.
 */
final class SequenceDrift {
  /** Each change adds a microsecond, and no generated sequence has this many at one time. */
  private static final Duration MAX = Duration.ofNanos(100_000);

  private SequenceDrift() {}

  /**
   * Returns the clock's time for a change that is dated at most {@link #MAX} later. Returns any
   * other time unchanged, so that it differs from the model's. The clock moves by whole seconds.
   */
  static Instant remove(Instant time) {
    Instant start = ModelComparison.START;
    Instant clock = start.plusSeconds(time.getEpochSecond() - start.getEpochSecond());
    return time.isAfter(clock) && !time.isAfter(clock.plus(MAX)) ? clock : time;
  }
}
