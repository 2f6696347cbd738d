package io.orderingengine.internal.delivery;

import static io.orderingengine.spi.EventDelayRow.cause;

import io.orderingengine.internal.delivery.EventBatch.Progress;
import io.orderingengine.spi.EventDelayRow;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a cause of delivery failures is resolved, so that all events delayed by that cause
 * can be retried immediately. Thread-safe.
 *
 * <p>A cause counts as resolved when an event that it delayed is delivered, or when a new event is
 * delivered after several consecutive new events failed with that cause. Another failure with the
 * same cause marks it as unresolved again.
 */
final class Recoveries {
  /**
   * The number of consecutive failures that indicates an outage. A single failure may be specific
   * to its event.
   */
  private static final int SEVERAL = 2;

  private static final int MAX_CAUSES = 100;

  private final Set<String> over = new HashSet<>();
  private @Nullable String failing;
  private int inARow;

  /**
   * Records the result of a batch.
   *
   * @param delay the batch's delay row, or null if the batch contained new events
   */
  synchronized void note(@Nullable EventDelayRow delay, Progress progress) {
    if (!progress.delivered().isEmpty()) {
      addIfOver(delay);
    }
    if (progress.failure() != null) {
      String cause = cause(progress.failure());
      over.remove(cause);
      if (delay == null) {
        inARow = cause.equals(failing) ? inARow + 1 : 1;
        failing = cause;
      }
    }
  }

  private void addIfOver(@Nullable EventDelayRow delay) {
    String last = delay == null ? null : delay.reason();
    String cause = delay == null && inARow >= SEVERAL ? failing : last == null ? null : cause(last);
    if (cause != null && over.size() < MAX_CAUSES) {
      over.add(cause);
    }
    if (delay == null) {
      inARow = 0;
      failing = null;
    }
  }

  synchronized boolean isEmpty() {
    return over.isEmpty();
  }

  synchronized boolean include(@Nullable String reason) {
    return reason != null && over.contains(cause(reason));
  }

  synchronized void clear() {
    over.clear();
  }
}
