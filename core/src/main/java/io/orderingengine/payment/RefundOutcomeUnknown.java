package io.orderingengine.payment;

import io.orderingengine.order.OrderId;
import io.orderingengine.value.Rejection;

/**
 * An earlier attempt to send a refund of the order may have succeeded.
 *
 * @param orderId the order
 * @param refundId the pending refund that the command named
 */
public record RefundOutcomeUnknown(OrderId orderId, long refundId) implements Rejection {
  @Override
  public String code() {
    return "REFUND_OUTCOME_UNKNOWN";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return ("The provider may have made refund %s of order %s. Wait until the refund needs an"
            + " operator, and look it up at the provider. Record it if it was made; otherwise"
            + " call confirmRefundNotMade.")
        .formatted(refundId, orderId);
  }
}
