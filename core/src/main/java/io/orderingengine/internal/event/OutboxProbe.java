package io.orderingengine.internal.event;

import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.OrderingStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Tells a background relay whether a round may find events, with fewer queries than the round would
 * take. Thread-safe.
 */
final class OutboxProbe {
  private static final Duration RETRY_CHECK_INTERVAL = Duration.ofSeconds(2);

  private final OrderingStore store;
  private final InstantSource clock;
  private final RecoveryDetector recovery;

  // Values of System.nanoTime.
  private volatile long expectsRetriesUntil = System.nanoTime();
  private volatile long nextRetryCheck = System.nanoTime();

  OutboxProbe(OrderingStore store, InstantSource clock, RecoveryDetector recovery) {
    this.recovery = recovery;
    this.store = store;
    this.clock = clock;
  }

  boolean mayHaveNewEvents() {
    return !store.queries().events(-EventRow.BUCKETS, 1).isEmpty();
  }

  /** Queries rarely, but looks beyond its next query, so that a scheduled retry is not late. */
  boolean mayHaveRetries() {
    long now = System.nanoTime();
    if (now - nextRetryCheck >= 0) {
      Instant soon = clock.instant().plus(RETRY_CHECK_INTERVAL.multipliedBy(2));
      if (recovery.mayHaveEarlyRetries(clock.instant())
          || !store.queries().dueEventDelays(soon, 1).isEmpty()) {
        expectRetries();
      }
      nextRetryCheck = now + RETRY_CHECK_INTERVAL.toNanos();
    }
    return expectsRetriesUntil - now > 0;
  }

  /** Records that this process has changed a retry, which may be due before the next query. */
  void expectRetries() {
    expectsRetriesUntil = System.nanoTime() + RETRY_CHECK_INTERVAL.toNanos();
  }
}
