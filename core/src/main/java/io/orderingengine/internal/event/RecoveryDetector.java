package io.orderingengine.internal.event;

import static io.orderingengine.spi.EventDelayRow.cause;

import io.orderingengine.internal.event.EventBatch.Progress;
import io.orderingengine.spi.EventDelayRow;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects the end of an outage, so that all events that failed because of it can be retried
 * immediately. Thread-safe.
 *
 * <p>Failures are grouped by cause. A cause counts as resolved when an event that failed with this
 * cause is delivered. It also counts as resolved when several new events in a row failed with this
 * cause, and the next new event is delivered. Another failure with the same cause marks the cause
 * as unresolved again.
 *
 * <p>An early retry can fail because the recovery was halting. It is therefore repeated after a
 * pause, which doubles until the next scheduled attempt.
 */
final class RecoveryDetector {
  /**
   * The number of consecutive failures that indicates an outage. A single failure may be specific
   * to its event.
   */
  private static final int OUTAGE_THRESHOLD = 2;

  private static final int MAX_CAUSES = 100;

  private static final int MAX_EARLY_FAILURES = 20_000;

  private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);

  private final Set<String> resolvedCauses = new HashSet<>();

  /** The last failed early retry, by the delay's id, oldest first. */
  private final Map<Long, EarlyFailure> earlyFailures = new LinkedHashMap<>();

  private record EarlyFailure(long scheduledAttempts, Instant at, Duration pause) {
    boolean isDue(Instant now) {
      return !now.isBefore(at.plus(pause));
    }
  }

  private @Nullable String lastCause;
  private int consecutiveFailures;

  /**
   * Records the result of delivering a batch of events.
   *
   * @param delay the batch's {@code event_delay} row, which exists if the batch was retried or
   *     slow; null for a batch of new events
   */
  synchronized void recordResult(@Nullable EventDelayRow delay, Progress progress) {
    if (!progress.delivered().isEmpty()) {
      markResolved(delay);
    }
    if (progress.failure() != null) {
      String cause = cause(progress.failure());
      resolvedCauses.remove(cause);
      if (delay == null) {
        consecutiveFailures = cause.equals(lastCause) ? consecutiveFailures + 1 : 1;
        lastCause = cause;
      }
    }
  }

  private void markResolved(@Nullable EventDelayRow delay) {
    String last = delay == null ? null : delay.reason();
    String cause =
        delay == null && consecutiveFailures >= OUTAGE_THRESHOLD
            ? lastCause
            : last == null ? null : cause(last);
    if (cause != null && resolvedCauses.size() < MAX_CAUSES) {
      resolvedCauses.add(cause);
    }
    if (delay == null) {
      consecutiveFailures = 0;
      lastCause = null;
    }
  }

  synchronized boolean mayHaveEarlyRetries(Instant now) {
    return !resolvedCauses.isEmpty()
        || earlyFailures.values().stream().anyMatch(last -> last.isDue(now));
  }

  synchronized void recordEarlyFailure(EventDelayRow delay, Instant now) {
    EarlyFailure last = earlyFailures.remove(delay.id());
    Duration pause =
        last != null && last.scheduledAttempts == delay.failures()
            ? last.pause.multipliedBy(2)
            : FIRST_PAUSE;
    earlyFailures.put(delay.id(), new EarlyFailure(delay.failures(), now, pause));
    if (earlyFailures.size() > MAX_EARLY_FAILURES) {
      earlyFailures.remove(earlyFailures.keySet().iterator().next());
    }
  }

  synchronized boolean deservesEarlyRetry(EventDelayRow delay, Instant now) {
    EarlyFailure last = earlyFailures.get(delay.id());
    if (last != null && last.scheduledAttempts == delay.failures()) {
      return last.isDue(now);
    }
    String reason = delay.reason();
    return reason != null && resolvedCauses.contains(cause(reason));
  }

  /** Forgets the early failures of events that were delivered, or have had another attempt. */
  synchronized void keepEarlyFailuresOf(List<EventDelayRow> waiting) {
    Map<Long, Long> attempts = new HashMap<>();
    waiting.forEach(delay -> attempts.put(delay.id(), delay.failures()));
    earlyFailures
        .entrySet()
        .removeIf(
            each -> attempts.getOrDefault(each.getKey(), -1L) != each.getValue().scheduledAttempts);
  }

  synchronized void clear() {
    resolvedCauses.clear();
  }
}
