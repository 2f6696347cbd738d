package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code event_delay}: a marker that blocks the events of one subject, such as an order.
 * The events are blocked because delivery of the first event has failed or is still in progress.
 *
 * @param subjectId the subject number; see {@link EventSubject}
 * @param eventId the id of the first blocked event
 * @param failures the number of failed attempts
 * @param reason the last error, or null if there was none
 * @param retryAt when any process may retry, or null if the events are dead letters
 * @param isBeingTried whether a process was delivering the event when this row was written. If
 *     true, that process's lease ends at {@code retryAt}
 */
public record EventDelayRow(
    long id,
    @Column(KEY) long subjectId,
    long eventId,
    @Column(STATE) long failures,
    @Column(STATE) @Nullable String reason,
    @Column(STATE) @Nullable Instant retryAt,
    Instant createdAt,
    @Column(STATE) boolean isBeingTried)
    implements Row {
  /** The length of the message prefix that is used to recognize failures with the same cause. */
  private static final int CAUSE_PREFIX_LENGTH = 200;

  /**
   * Returns a copy that marks the event as being delivered, with a lease that ends at {@code end}.
   */
  public EventDelayRow leasedUntil(Instant end) {
    return new EventDelayRow(id, subjectId, eventId, failures, reason, end, createdAt, true);
  }

  /**
   * Normalizes an error message by masking every word that contains a digit, such as a number or an
   * id. Failures with the same normalized message are assumed to have the same cause. Events that
   * failed with the same cause are retried together once that cause appears to be resolved.
   */
  public static String cause(String reason) {
    // Use only the start of the message, because a long message might have been truncated when it
    // was stored.
    String start = reason.substring(0, Math.min(reason.length(), CAUSE_PREFIX_LENGTH));
    return start.replaceAll("\\w*\\d\\w*", "#");
  }

  /**
   * Returns a copy that records another failed attempt. If {@code next} is null, the events become
   * dead letters.
   */
  public EventDelayRow failed(String why, @Nullable Instant next) {
    return new EventDelayRow(id, subjectId, eventId, failures + 1, why, next, createdAt, false);
  }

  /** Returns a copy with the failure count reset and a retry at {@code next}. */
  public EventDelayRow afresh(Instant next) {
    return new EventDelayRow(id, subjectId, eventId, 0, reason, next, createdAt, false);
  }
}
