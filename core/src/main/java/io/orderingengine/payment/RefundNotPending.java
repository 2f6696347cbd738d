package io.orderingengine.payment;

import io.orderingengine.value.Rejection;

/**
 * The pending refund does not exist, was already sent, or is no longer owed in this amount.
 *
 * @param refundId the requested refund id
 */
public record RefundNotPending(long refundId) implements Rejection {
  @Override
  public String code() {
    return "REFUND_NOT_PENDING";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Refund %s is not pending; look up the order's pending refunds again."
        .formatted(refundId);
  }
}
