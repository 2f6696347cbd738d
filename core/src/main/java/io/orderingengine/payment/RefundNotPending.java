package io.orderingengine.payment;

import io.orderingengine.value.Rejection;

/**
 * The refund is not pending: the id is unknown, the refund was already sent, or the amount owed has
 * changed.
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
