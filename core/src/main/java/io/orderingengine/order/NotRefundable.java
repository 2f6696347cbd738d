package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order cannot be refunded, because it is cancelled, or it or its edit is unpaid. An order that
 * was {@linkplain Orders#acceptUnpaid accepted unpaid} can be refunded until it is cancelled.
 *
 * @param orderId the order
 * @param status the order's status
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
    return status == OrderStatus.PLACED
        ? "Order %s awaits payment and cannot be refunded; if an edit is pending, call dropEdit first."
            .formatted(orderId)
        : "Order %s is %s and cannot be refunded.".formatted(orderId, status);
  }
}
