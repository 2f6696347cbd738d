package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The repayment does not exist.
 *
 * @param repaymentId the requested repayment id
 * @deprecated Only {@link Repayments} returns this rejection. {@code engine.payments()} returns
 *     {@code RefundNotPending}.
 */
@Deprecated
public record RepaymentNotFound(long repaymentId) implements Rejection {
  @Override
  public String code() {
    return "REPAYMENT_NOT_FOUND";
  }

  @Override
  public Kind kind() {
    return Kind.NOT_FOUND;
  }

  @Override
  public String message() {
    return "Repayment %d does not exist; check the repayments of the order.".formatted(repaymentId);
  }
}
