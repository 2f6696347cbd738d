package io.orderingengine.examples.shop.payment;

/** Thrown if the payment provider is not set up, refuses the request or cannot be reached. */
public final class PaymentUnavailableException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public PaymentUnavailableException(String message) {
    super(message);
  }
}
