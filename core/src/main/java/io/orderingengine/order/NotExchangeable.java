package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order awaits payment, is cancelled or fully refunded, its payment was reversed, or it has no
 * room for another item.
 *
 * @param orderId the order
 * @param state the order's state
 */
public record NotExchangeable(OrderId orderId, OrderState state) implements Rejection {
  @Override
  public String code() {
    return "NOT_EXCHANGEABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s is %s and takes no exchange; %s.".formatted(orderId, state, remedy());
  }

  private String remedy() {
    if (state == OrderState.AWAITING_PAYMENT) {
      return "call dropEdit if an edit is pending, acceptUnpaid if it has units left, or cancel it and order again";
    }
    return state == OrderState.CANCELLED || state == OrderState.EXPIRED
        ? "place a new order"
        : "call grantRefund for any units that came back, and place a new order";
  }
}
