package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order cannot be paid, because it is already paid, was cancelled or has expired.
 *
 * @param orderId the order
 * @param status the order's status; {@code PLACED} if the order has expired but is not cancelled
 *     yet
 */
public record NotPayable(OrderId orderId, OrderStatus status) implements Rejection {

  @Override
  public String code() {
    return "NOT_PAYABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return status == OrderStatus.PLACED
        ? "Order %s has expired; place a new order.".formatted(orderId)
        : "Order %s is %s and cannot be paid.".formatted(orderId, status);
  }
}
