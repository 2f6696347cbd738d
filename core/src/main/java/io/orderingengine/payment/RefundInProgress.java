package io.orderingengine.payment;

import io.orderingengine.order.OrderId;
import io.orderingengine.value.Rejection;
import java.time.Instant;

/**
 * A refund of the order is being sent to the provider.
 *
 * @param orderId the order
 * @param until when the attempt counts as failed at the latest
 */
public record RefundInProgress(OrderId orderId, Instant until) implements Rejection {
  @Override
  public String code() {
    return "REFUND_IN_PROGRESS";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "A refund of order %s is being sent; try again after %s.".formatted(orderId, until);
  }
}
