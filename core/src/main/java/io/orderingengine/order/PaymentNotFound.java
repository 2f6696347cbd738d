package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * No payment was reported under this reference. Have the payment provider repeat its message: the
 * report of a refund can arrive before the report of its payment.
 *
 * @param reference the reference
 * @deprecated Only {@link Repayments} returns this rejection. Use {@code
 *     engine.payments().record(...)}, which accepts events in any order.
 */
@Deprecated
public record PaymentNotFound(String reference) implements Rejection {
  @Override
  public String code() {
    return "PAYMENT_NOT_FOUND";
  }

  @Override
  public Kind kind() {
    return Kind.NOT_FOUND;
  }

  @Override
  public String message() {
    return "No payment %s was reported.".formatted(reference);
  }
}
