package io.orderingengine.event;

import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An event that describes a committed change. Its {@link EventType} says which of the four figures
 * it has; the others are null. Immutable.
 *
 * @param id the event's id, which stays the same if the event is redelivered
 * @param subjectId the id of the object that changed. Depending on the event type, the object is a
 *     user, product, option, coupon, issued coupon or order
 * @param userId the affected user, or null
 * @param amount the money that the change concerns, such as a refund or a price
 * @param amountDue the order's amount due after the change
 * @param units a number of units or coupons, which is negative if they were removed
 * @param shipmentId the {@linkplain io.orderingengine.order.Shipment#id shipment}
 * @param version the order's version after the change, or 0 if no order changed. Versions can have
 *     gaps, because a change of the metadata or of a payment ledger may produce no event
 * @param subtype the specific kind of change, or null if the type alone describes the change
 */
public record OrderingEvent(
    long id,
    EventType type,
    long subjectId,
    @Nullable UserId userId,
    @Nullable Money amount,
    @Nullable Money amountDue,
    @Nullable Long units,
    @Nullable Long shipmentId,
    long version,
    Instant createdAt,
    @Nullable EventSubtype subtype) {
  /** Returns the id of the order that changed, or null if the event is not about an order. */
  public @Nullable OrderId orderId() {
    return version == 0 ? null : OrderId.of(subjectId);
  }
}
