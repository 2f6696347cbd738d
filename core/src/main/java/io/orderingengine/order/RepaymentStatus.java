package io.orderingengine.order;

/**
 * The status of a {@link Repayment}.
 *
 * @deprecated Use {@code PendingRefund.Status}, and {@code engine.payments().history(...)} for
 *     refunds that have ended.
 */
@Deprecated
public enum RepaymentStatus {
  /** The money is still owed. */
  DUE,
  /** The money was refunded to the payer. */
  DONE,
  /** The refund failed or the chargeback was reversed, so the shop has the money. */
  FAILED,
  /** The money is no longer owed, or other repayments have replaced this one. */
  WITHDRAWN
}
