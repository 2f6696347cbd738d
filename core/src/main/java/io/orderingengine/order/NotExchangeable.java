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
    return switch (state) {
      case AWAITING_PAYMENT ->
          "call acceptUnpaid first if it has units left, or cancel it and order again";
      case CANCELLED, EXPIRED -> "place a new order";
      default -> "call refundItems for any units that came back, and place a new order";
    };
  }
}
