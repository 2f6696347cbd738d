package io.orderingengine.order;

/** The status of a payment. */
public enum PaymentStatus {
  /** The order is not paid yet. */
  PENDING,
  /** The order is paid. */
  PAID,
  /** The order was cancelled before it was paid. */
  CANCELLED,
  /** Some units were refunded. */
  PARTLY_REFUNDED,
  /** Every unit was refunded, or the order was cancelled after it was paid. */
  REFUNDED
}
