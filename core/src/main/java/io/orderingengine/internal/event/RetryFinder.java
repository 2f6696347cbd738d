package io.orderingengine.internal.event;

import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.support.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the failed deliveries that are ready for a retry: their time has come, or the cause of
 * their failure appears to be resolved. A time that seems too far ahead is kept, because this
 * process's clock may be the wrong one. Thread-safe.
 */
final class RetryFinder {
  static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofHours(1));

  /** The maximum number of {@code event_delay} rows to scan for retries that are not due yet. */
  private static final int MAX_SCAN = 5_000;

  private final OrderingStore store;
  private final RecoveryDetector recovery;

  /**
   * A failed delivery to try again.
   *
   * @param scheduledAt if this is an early retry, the time of the scheduled one; otherwise null
   */
  record Retry(EventDelayRow delay, @Nullable Instant scheduledAt) {}

  RetryFinder(OrderingStore store, RecoveryDetector recovery) {
    this.store = store;
    this.recovery = recovery;
  }

  List<Retry> find(Instant now, int limit) {
    Map<Long, Retry> found = new LinkedHashMap<>();
    store
        .queries()
        .dueEventDelays(now, limit)
        .forEach(delay -> found.put(delay.id(), new Retry(delay, null)));
    if (found.size() < limit && recovery.mayHaveEarlyRetries(now)) {
      early(now).forEach(delay -> found.putIfAbsent(delay.id(), new Retry(delay, delay.retryAt())));
    }
    return found.values().stream().limit(limit).toList();
  }

  private List<EventDelayRow> early(Instant now) {
    List<EventDelayRow> waiting = store.queries().dueEventDelays(now.plus(BACKOFF.max()), MAX_SCAN);
    recovery.keepEarlyFailuresOf(waiting);
    List<EventDelayRow> early =
        waiting.stream()
            .filter(delay -> now.isBefore(retryAt(delay)) && !Outbox.isLeased(delay, now))
            .filter(delay -> recovery.deservesEarlyRetry(delay, now))
            .toList();
    if (early.isEmpty()) {
      recovery.clear();
    }
    return early;
  }

  private static Instant retryAt(EventDelayRow delay) {
    return Objects.requireNonNull(delay.retryAt());
  }
}
