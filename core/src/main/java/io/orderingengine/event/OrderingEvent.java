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
 */
public record OrderingEvent(
    long id,
    EventType type,
    long subjectId,
    @Nullable UserId userId,
    long amount,
    long version,
    Instant createdAt) {
  /** The order that changed, or null if no order changed. */
  public @Nullable OrderId orderId() {
    return version == 0 ? null : OrderId.of(subjectId);
  }
}
