package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * There is nothing to ship: the order is unpaid or cancelled, or all its units were refunded.
 *
 * @param orderId the order
 * @param status the order's status
 */
public record NotShippable(OrderId orderId, OrderStatus status) implements Rejection {
  @Override
  public String code() {
    return "NOT_SHIPPABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s is %s and has nothing to ship.".formatted(orderId, status);
  }
}
