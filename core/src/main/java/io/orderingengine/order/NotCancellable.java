package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order is already cancelled, or it is paid and the command cancels only unpaid orders.
 *
 * @param orderId the order
 * @param status the order's status
 */
public record NotCancellable(OrderId orderId, OrderStatus status) implements Rejection {
  @Override
  public String code() {
    return "NOT_CANCELLABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s is %s and cannot be cancelled.".formatted(orderId, status);
  }
}
