package io.orderingengine.spi;

import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code event}, the transactional outbox. The row is deleted after delivery.
 *
 * @param bucket the bucket of the subject, 0 to {@link #BUCKETS} - 1
 * @param subjectId the id of the entity that changed. Depending on the type, the entity is a user,
 *     product, option, coupon, issued coupon or order
 * @param userId the user concerned, or 0
 * @param amount money, units or a shipment's id, depending on the type, or 0
 * @param version the order's version after the change, or 0
 * @param subtype a more specific classification of the change, or null
 */
public record EventRow(
    long id,
    long bucket,
    EventType type,
    long subjectId,
    long userId,
    long amount,
    long version,
    Instant createdAt,
    @Nullable StoredSubtype subtype)
    implements Row {
  /**
   * The number of buckets, which is also the maximum number of processes that deliver events
   * concurrently. The number is prime because order ids are often evenly spaced.
   */
  public static final int BUCKETS = 13;

  private static final Set<EventType> WITH_MONEY =
      EnumSet.of(
          EventType.USER_REGISTERED,
          EventType.BALANCE_TOPPED_UP,
          EventType.BALANCE_WITHDRAWN,
          EventType.PAYOUT_RETURNED,
          EventType.PRICE_CHANGED,
          EventType.ORDER_PLACED,
          EventType.ORDER_ACCEPTED,
          EventType.ORDER_PAID,
          EventType.ORDER_REOPENED,
          EventType.ORDER_EDITED,
          EventType.ORDER_SHIPPED,
          EventType.ORDER_REFUNDED,
          EventType.ORDER_CANCELLED,
          EventType.ORDER_EXPIRED);
  private static final Set<EventType> WITH_AMOUNT_DUE =
      EnumSet.of(
          EventType.ORDER_MONEY_CHANGED,
          EventType.ORDER_DEADLINE_CHANGED,
          EventType.ORDER_EDIT_PENDING);
  private static final Set<EventType> WITH_UNITS =
      EnumSet.of(
          EventType.OPTION_ADDED,
          EventType.STOCK_ADJUSTED,
          EventType.COUPON_CREATED,
          EventType.COUPON_EXTENDED,
          EventType.ORDER_EXCHANGED);
  private static final Set<EventType> WITH_SHIPMENT =
      EnumSet.of(EventType.ORDER_PARTLY_SHIPPED, EventType.ORDER_SHIPMENT_VOIDED);

  /** Creates an event and derives its bucket from {@code subjectId}. */
  public static EventRow about(
      long id,
      EventType type,
      long subjectId,
      long userId,
      long amount,
      long version,
      Instant createdAt) {
    return new EventRow(
        id, subjectId % BUCKETS, type, subjectId, userId, amount, version, createdAt, null);
  }

  /** Returns this event with the given subtype, which may be null. */
  public EventRow withSubtype(@Nullable StoredSubtype next) {
    return next == subtype
        ? this
        : new EventRow(id, bucket, type, subjectId, userId, amount, version, createdAt, next);
  }

  /**
   * Returns the number of the {@link EventBucketRow} that a process leases to deliver this event.
   * The number equals {@link #bucket}, except for events that earlier versions wrote with a
   * negative bucket.
   */
  public long leasedBucket() {
    return Math.floorMod(bucket, (long) BUCKETS);
  }

  /** Returns the type that names what has happened, which some subtypes replace. */
  public EventType eventType() {
    return subtype == null || subtype.type == null ? type : subtype.type;
  }

  /** Returns the event that a handler gets. */
  public OrderingEvent toEvent() {
    EventType named = eventType();
    return new OrderingEvent(
        id,
        named,
        subjectId,
        userId == 0 ? null : UserId.of(userId),
        WITH_MONEY.contains(named) ? Money.of(amount) : null,
        WITH_AMOUNT_DUE.contains(named) ? Money.of(amount) : null,
        WITH_UNITS.contains(named) ? (Long) amount : null,
        WITH_SHIPMENT.contains(named) ? (Long) amount : null,
        version,
        createdAt,
        subtype == null || subtype.type != null ? null : EventSubtype.valueOf(subtype.name()));
  }
}
