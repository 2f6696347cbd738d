package io.orderingengine.jackson.internal;

import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.StoredSubtype;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of an {@link OrderingEvent}. Stored JSON can have the form of an {@link EventRow}, in
 * which the amount is any figure, and a subtype can replace the type.
 */
public record StoredEvent(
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
    @Nullable StoredSubtype subtype) {

  /** Returns the event with its type and its figures as a handler gets them. */
  public OrderingEvent toEvent() {
    long user = userId == null ? 0 : userId.value();
    long figure = amount == null ? 0 : amount.amount();
    OrderingEvent ofRow =
        new EventRow(id, 0, type, subjectId, user, figure, version, createdAt, subtype).toEvent();
    return amount != null && amountDue == null && units == null && shipmentId == null
        ? ofRow
        : new OrderingEvent(
            id,
            type,
            subjectId,
            userId,
            amount,
            amountDue,
            units,
            shipmentId,
            version,
            createdAt,
            ofRow.subtype());
  }
}
