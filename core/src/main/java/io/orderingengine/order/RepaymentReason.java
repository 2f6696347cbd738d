package io.orderingengine.order;

/**
 * Why money must be returned outside the engine. New features may add reasons, so a {@code switch}
 * needs a default.
 */
public enum RepaymentReason {
  /** A part of the order was refunded. */
  REFUND,
  /** The order was cancelled. */
  CANCELLATION,
  /** More was paid than was due, or too late, or a second time. */
  UNUSABLE_PAYMENT,
  /** The money went back although it was not due: by hand, in a dispute, or the like. */
  RETURNED_ELSEWHERE
}
