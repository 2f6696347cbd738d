package io.orderingengine.order;

/** The basic status of an order. {@link OrderState} also reflects shipment and refunds. */
public enum OrderStatus {
  /** The stock and the coupon are reserved, and payment is pending. */
  PLACED,
  /** The order was paid in full. */
  PAID,
  /**
   * The order was cancelled. Cancellation releases the stock and the coupon, and refunds the
   * payment. A paid top-up has this status too, because it has ended without a sale. Show people
   * the order's {@linkplain OrderState#TOPPED_UP state} instead.
   */
  CANCELLED
}
