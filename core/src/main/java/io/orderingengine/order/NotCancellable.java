package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order cannot be cancelled. Either the order is already cancelled, or a command for unpaid
 * orders, such as {@link Orders#returnUnpaid}, was called for a paid order. Only the shop can
 * cancel an order whose units were all refunded.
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
