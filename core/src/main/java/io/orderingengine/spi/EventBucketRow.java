package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;

import java.time.Instant;

/**
 * A row of {@code event_bucket}: a partition of the outbox. A process must lease a bucket to
 * deliver the events in that bucket.
 *
 * @param bucket the number of the bucket, from 0
 * @param version the number of times the bucket was leased or released
 * @param leasedUntil when the lease ends
 */
public record EventBucketRow(
    long id,
    @Column(KEY) long bucket,
    @Column(STATE) long version,
    @Column(STATE) Instant leasedUntil,
    Instant createdAt)
    implements Row {
  /** Returns the next version of the row, with a lease that ends at {@code end}. */
  public EventBucketRow leasedUntil(Instant end) {
    return new EventBucketRow(id, bucket, version + 1, end, createdAt);
  }
}
