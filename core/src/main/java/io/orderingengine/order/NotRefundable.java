package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order cannot be refunded, because it was cancelled, or is neither paid nor accepted unpaid.
 *
 * @param orderId the order
 * @param status its status
 */
public record NotRefundable(OrderId orderId, OrderStatus status) implements Rejection {
  @Override
  public String code() {
    return "NOT_REFUNDABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s is %s and cannot be refunded.".formatted(orderId, status);
  }
}
