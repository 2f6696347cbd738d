package io.orderingengine.event;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The events of one order or other subject that are held back because the first of them failed.
 * Immutable.
 *
 * @param subjectId the id of the order, user, product, option, coupon or issued coupon
 * @param eventId the first of these events
 * @param failures the number of failed attempts
 * @param reason the handler's last error, or null while the first attempt is running
 * @param retryAt when the next attempt is due, or null if the events were set aside
 * @param createdAt when the events were first held back
 * @param type the type of the first of these events, or null if it was delivered in the meantime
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
   * The same without a type.
   *
   * @deprecated Use the canonical constructor, which also takes {@code type}.
   */
  @Deprecated
  public DelayedEvents(
      long subjectId,
      long eventId,
      long failures,
      @Nullable String reason,
      @Nullable Instant retryAt,
      Instant createdAt) {
    this(subjectId, eventId, failures, reason, retryAt, createdAt, null);
  }

  /** Whether no further attempt is made until {@link Events#retry} is called. */
  public boolean isSetAside() {
    return retryAt == null;
  }
}
