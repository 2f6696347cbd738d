package io.orderingengine.event;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A failed delivery: an event that could not be delivered, and the later events of the same
 * subject, which it blocks. The subject is the object that changed, such as an order. A slow first
 * attempt can also appear as a failed delivery while it is still running. Immutable.
 *
 * @param subjectId the id of the order, user, product, option, coupon or issued coupon
 * @param eventId the id of the first blocked event
 * @param failures the number of failed attempts
 * @param reason the handler's last error, or null while the first attempt is running
 * @param retryAt when the next attempt is due, or null if the events are dead letters
 * @param createdAt when the events were first blocked
 * @param type the type of the first blocked event, or null if that event has since been delivered,
 *     or if only a newer version can read it
 */
public record DelayedEvents(
    long subjectId,
    long eventId,
    long failures,
    @Nullable String reason,
    @Nullable Instant retryAt,
    Instant createdAt,
    @Nullable EventType type) {
  /**
   * Returns whether the events are dead letters, which are not retried until {@link Events#retry}
   * is called.
   */
  public boolean isSetAside() {
    return retryAt == null;
  }
}
