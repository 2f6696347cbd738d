package io.orderingengine.order;

import java.time.Instant;

/**
 * The reason that was stored with a change of an order. Immutable.
 *
 * @param version the order's version after the change
 * @param change what has changed
 * @param text the text that was given to {@link Orders#withReason}
 * @param createdAt when the order changed
 */
public record OrderReason(long version, Change change, String text, Instant createdAt) {
  /** The kinds of changes. A minor version may add kinds, so a {@code switch} needs a default. */
  public enum Change {
    /** The order was placed or checked out. */
    PLACED,
    /** The balance paid, a payment event was recorded, or a pending refund was changed. */
    PAYMENT,
    /** The order was accepted unpaid. */
    ACCEPTED,
    /** The order was shipped. */
    SHIPPED,
    /** Units or an amount were refunded. */
    REFUNDED,
    /** The coupon was given back. */
    COUPON_RETURNED,
    /** The order was cancelled. */
    CANCELLED
  }
}
