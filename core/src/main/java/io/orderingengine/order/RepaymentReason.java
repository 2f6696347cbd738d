package io.orderingengine.order;

/**
 * The reason for a provider refund. Later versions may add reasons, so a {@code switch} needs a
 * default case.
 */
public enum RepaymentReason {
  /** The shop granted a refund with {@link Orders#grantRefund} or {@link Orders#refundGoodwill}. */
  REFUND,
  /** The order was cancelled. */
  CANCELLATION,
  /** The payment was an overpayment, arrived too late, or was a duplicate. */
  UNUSABLE_PAYMENT,
  /**
   * The payer received money back although the shop owed no refund, for example through a manual
   * refund or a chargeback.
   */
  RETURNED_ELSEWHERE
}
