package io.orderingengine.order;

/**
 * The reason for a provider refund. Later versions may add reasons, so a {@code switch} needs a
 * default case.
 */
public enum RepaymentReason {
  /** Units or an amount of the order were refunded. */
  REFUND,
  /** The order was cancelled. */
  CANCELLATION,
  /** The payment was an overpayment, arrived too late, or was a duplicate. */
  UNUSABLE_PAYMENT,
  /**
   * Money that the shop did not owe was returned to the payer, for example manually or by a
   * chargeback.
   */
  RETURNED_ELSEWHERE
}
