package io.orderingengine.spi;

import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code event}, the transactional outbox. The row is deleted after delivery.
 *
 * @param bucket the bucket of the subject, 0 to {@link #BUCKETS} - 1
 * @param subjectId the id of the entity that changed. Depending on the type, the entity is a user,
 *     product, option, coupon, issued coupon or order
 * @param userId the user concerned, or 0
 * @param amount an amount whose meaning depends on the type, or 0
 * @param version the order's version after the change, or 0
 * @param subtype a more specific classification of the change, or null if {@code type} describes it
 *     fully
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
   * The number of buckets, which is also the maximum number of processes that deliver events
   * concurrently. The number is prime because order ids are often evenly spaced.
   */
  public static final int BUCKETS = 13;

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
  public EventRow withSubtype(@Nullable EventSubtype next) {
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
}
