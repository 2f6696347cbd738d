package io.orderingengine.event;

/**
 * Tells apart the changes that share an {@link EventType}. A minor version may add subtypes, so a
 * {@code switch} needs a default.
 */
public enum EventSubtype {
  /** For {@link EventType#COUPON_EXTENDED}: the coupon was renamed. */
  COUPON_RENAMED,
  /** For {@link EventType#COUPON_EXTENDED}: the coupon's end was changed. */
  COUPON_END_CHANGED,
  /** For {@link EventType#ORDER_REFUNDED}: the order's coupon was given back, and no money. */
  COUPON_RETURNED,
  /** For {@link EventType#STOCK_ADJUSTED}: the limit per customer was changed, and no stock. */
  LIMIT_CHANGED
}
