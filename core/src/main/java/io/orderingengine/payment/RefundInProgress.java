package io.orderingengine.payment;

import io.orderingengine.order.OrderId;
import io.orderingengine.value.Rejection;
import java.time.Instant;

/**
 * A refund for the order is currently being sent to the provider.
 *
 * @param orderId the order
 * @param until when the attempt's lease expires; an unfinished attempt then counts as failed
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
