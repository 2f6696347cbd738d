package io.orderingengine.payment;

import io.orderingengine.support.Truncate;

/**
 * Thrown by a {@link RefundHandler} for a payment that its provider does not have, such as one of
 * an earlier provider. The refund {@linkplain PendingRefund.Status#NEEDS_OPERATOR needs an
 * operator} at once, and the order's other refunds are still sent.
 */
public final class UnknownPaymentException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final String paymentId;

  /** Creates an exception for the payment with this id. */
  public UnknownPaymentException(String paymentId) {
    super("the refund handler does not know the payment " + Truncate.value(paymentId));
    this.paymentId = paymentId;
  }

  /** Returns the id of the payment. */
  public String paymentId() {
    return paymentId;
  }
}
