package io.orderingengine.order;

/**
 * The status of an order's payment. It reflects only the refunds that were granted in the engine.
 * Chargebacks and refunds in the provider's dashboard do not change it: see {@link Order#state}.
 */
public enum PaymentStatus {
  /** The order is not paid yet. */
  PENDING,
  /** The order was paid, and no refund was granted. */
  PAID,
  /** The order was cancelled before it was paid, or it is {@link OrderState#TOPPED_UP}. */
  CANCELLED,
  /** Units or an amount were refunded, but less than the payment amount. */
  PARTLY_REFUNDED,
  /** The whole payment amount was refunded, or the order was cancelled after it was paid. */
  REFUNDED
}
