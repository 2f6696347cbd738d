package io.orderingengine.event;

import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An event that describes a committed change. Immutable.
 *
 * @param id the event's id, which stays the same if the event is redelivered
 * @param subjectId the id of the object that changed. Depending on the event type, the object is a
 *     user, product, option, coupon, issued coupon or order
 * @param userId the affected user, or null
 * @param amount an amount whose meaning depends on the type, or 0
 * @param version the order's version after the change, or 0 if no order changed. Versions can have
 *     gaps, because a change of the metadata or of a payment ledger may produce no event
 * @param subtype the specific kind of change, or null if the type alone describes the change. For
 *     example, renaming a coupon has the type {@link EventType#COUPON_EXTENDED} and the subtype
 *     {@link EventSubtype#COUPON_RENAMED}. Always null for events written before schema version 6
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
  /** Returns the id of the order that changed, or null if the event is not about an order. */
  public @Nullable OrderId orderId() {
    return version == 0 ? null : OrderId.of(subjectId);
  }
}
