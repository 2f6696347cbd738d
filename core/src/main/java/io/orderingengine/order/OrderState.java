package io.orderingengine.order;

/**
 * Where an order is in its life. Each order is in exactly one state, which follows from its status,
 * its shipment and its amounts. A minor version may add states, so a {@code switch} needs a
 * default.
 */
public enum OrderState {
  /**
   * Placed, and cannot be shipped before it is paid. An overdue order stays in this state until the
   * engine's maintenance expires it.
   */
  AWAITING_PAYMENT,
  /** Paid or {@linkplain Orders#acceptUnpaid accepted unpaid}, and ready to be shipped. */
  AWAITING_SHIPMENT,
  /** Shipped on invoice or for payment on delivery, and not paid yet. */
  SHIPPED_UNPAID,
  /** Shipped and paid. A part of it may have been refunded. */
  SHIPPED,
  /**
   * Paid once, but an {@linkplain Order#toPay amount is due} again, such as after a chargeback. It
   * may have been shipped.
   */
  PAYMENT_REVERSED,
  /**
   * Paid, and all of its units or all of its money were refunded. It may have been shipped. If only
   * money was refunded, its units stay reserved until it is cancelled, or shipped as a gift.
   */
  REFUNDED,
  /** Cancelled by the engine, because it was not paid in time. */
  EXPIRED,
  /**
   * Cancelled by the shop or the customer. Orders that expired before version 6 of the tables are
   * in this state too, because the cause was not stored.
   */
  CANCELLED
}
