package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order no longer awaits payment, so its deadline and its coupon cannot be changed.
 *
 * @param orderId the order
 * @param state the order's state
 */
public record NotAwaitingPayment(OrderId orderId, OrderState state) implements Rejection {
  @Override
  public String code() {
    return "NOT_AWAITING_PAYMENT";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s is paid, accepted or cancelled (%s), so it cannot be changed."
        .formatted(orderId, state);
  }
}
