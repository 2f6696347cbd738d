package io.orderingengine.order;

/**
 * What has happened to a {@link Repayment}.
 *
 * @deprecated Use {@code PendingRefund.Status}, and {@code engine.payments().history(...)} for
 *     refunds that have ended.
 */
@Deprecated
public enum RepaymentStatus {
  /** The money is still owed. */
  DUE,
  /** The money has gone back to the payer. */
  DONE,
  /** The refund has failed, or the chargeback was reversed: the shop has the money. */
  FAILED,
  /** The money is no longer owed, or other repayments have replaced this one. */
  WITHDRAWN
}
