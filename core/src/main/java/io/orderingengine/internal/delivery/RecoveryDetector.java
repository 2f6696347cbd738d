package io.orderingengine.internal.delivery;

import static io.orderingengine.spi.EventDelayRow.cause;

import io.orderingengine.internal.delivery.EventBatch.Progress;
import io.orderingengine.spi.EventDelayRow;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
 * as unresolved again. An event gets at most one early retry between two scheduled attempts.
 */
final class RecoveryDetector {
  /**
   * The number of consecutive failures that indicates an outage. A single failure may be specific
   * to its event.
   */
  private static final int OUTAGE_THRESHOLD = 2;

  private static final int MAX_CAUSES = 100;

  private static final int MAX_EARLY_FAILURES = 20_000;

  private final Set<String> resolvedCauses = new HashSet<>();

  /** The number of attempts after which an early retry failed, by the delay's id, oldest first. */
  private final Map<Long, Long> earlyFailures = new LinkedHashMap<>();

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

  synchronized boolean isEmpty() {
    return resolvedCauses.isEmpty();
  }

  synchronized void recordEarlyFailure(EventDelayRow delay) {
    earlyFailures.remove(delay.id());
    earlyFailures.put(delay.id(), delay.failures());
    if (earlyFailures.size() > MAX_EARLY_FAILURES) {
      earlyFailures.remove(earlyFailures.keySet().iterator().next());
    }
  }

  synchronized boolean deservesEarlyRetry(EventDelayRow delay) {
    String reason = delay.reason();
    return reason != null
        && resolvedCauses.contains(cause(reason))
        && earlyFailures.getOrDefault(delay.id(), -1L) != delay.failures();
  }

  synchronized void clear() {
    resolvedCauses.clear();
  }
}
