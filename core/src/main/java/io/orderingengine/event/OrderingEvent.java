package io.orderingengine.event;

import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A committed change. Immutable.
 *
 * @param id the event's id, the same for every delivery
 * @param subjectId the id of the user, product, option, coupon, issued coupon or order that
 *     changed, depending on the type
 * @param userId the user concerned, or null
 * @param amount an amount whose meaning depends on the type, or 0
 * @param version the order's version after the change, or 0 if no order changed. Versions can be
 *     skipped: not every change of a payment ledger has an event
 * @param subtype the kind of change if it is not the one that the type names, such as a new name
 *     for {@link EventType#COUPON_EXTENDED}; otherwise null, and also for events that were written
 *     before version 6 of the tables
 */
public record OrderingEvent(
    long id,
    EventType type,
    long subjectId,
    @Nullable UserId userId,
    long amount,
    long version,
    Instant createdAt,
    @Nullable EventSubtype subtype) {
  /**
   * An event without a subtype.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public OrderingEvent(
      long id,
      EventType type,
      long subjectId,
      @Nullable UserId userId,
      long amount,
      long version,
      Instant createdAt) {
    this(id, type, subjectId, userId, amount, version, createdAt, null);
  }

  /** The order that changed, or null if no order changed. */
  public @Nullable OrderId orderId() {
    return version == 0 ? null : OrderId.of(subjectId);
  }
}
