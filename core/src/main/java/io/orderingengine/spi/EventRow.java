package io.orderingengine.spi;

import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of the event outbox, deleted after delivery.
 *
 * @param bucket the bucket of the subject, 0 to {@link #BUCKETS} - 1
 * @param subjectId the id of the user, product, option, coupon, issued coupon or order that
 *     changed, depending on the type
 * @param userId the user concerned, or 0
 * @param amount an amount whose meaning depends on the type, or 0
 * @param version the order's version after the change, or 0
 * @param subtype what has changed, if the type does not tell; or null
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
    @Nullable EventSubtype subtype)
    implements Row {
  /**
   * The number of buckets, and so of processes that can deliver at the same time. It is a prime
   * because order ids are often evenly spaced.
   */
  public static final int BUCKETS = 13;

  /**
   * An event without a subtype.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public EventRow(
      long id,
      long bucket,
      EventType type,
      long subjectId,
      long userId,
      long amount,
      long version,
      Instant createdAt) {
    this(id, bucket, type, subjectId, userId, amount, version, createdAt, null);
  }

  /** An event in the bucket of its subject. */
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

  /**
   * Earlier versions kept the events of later types apart, {@link #BUCKETS} lower. They are still
   * delivered, but not in order with the others of their subject.
   *
   * @deprecated Use {@link #about}.
   */
  @Deprecated
  public static EventRow of(
      long id,
      EventType type,
      long subjectId,
      long userId,
      long amount,
      long version,
      Instant createdAt) {
    boolean isEarly = type.compareTo(EventType.ORDER_EXPIRED) <= 0;
    long bucket = subjectId % BUCKETS - (isEarly ? 0 : BUCKETS);
    return new EventRow(id, bucket, type, subjectId, userId, amount, version, createdAt, null);
  }

  /** Returns the event with another subtype, or none. */
  public EventRow withSubtype(@Nullable EventSubtype next) {
    return next == subtype
        ? this
        : new EventRow(id, bucket, type, subjectId, userId, amount, version, createdAt, next);
  }

  /** The number of the {@link EventBucketRow} that is leased to deliver it. */
  public long leasedBucket() {
    return Math.floorMod(bucket, (long) BUCKETS);
  }
}
