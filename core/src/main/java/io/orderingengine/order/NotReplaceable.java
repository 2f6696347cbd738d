package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order that the cart {@linkplain Checkout#replacing replaces} is paid, was accepted unpaid,
 * has shipped, or has received a payment that was not corrected to zero. In the last case it can
 * still await the rest of its payment.
 *
 * @param orderId the order that stays in force
 * @param state the order's state
 */
public record NotReplaceable(OrderId orderId, OrderState state) implements Rejection {
  @Override
  public String code() {
    return "NOT_REPLACEABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s is %s and cannot be replaced, because it is confirmed or has received money; show that order, and place further items as a new one."
        .formatted(orderId, state);
  }
}
