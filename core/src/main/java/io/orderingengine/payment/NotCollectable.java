package io.orderingengine.payment;

import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The order has no amount due, or less than was to be collected.
 *
 * @param orderId the order
 * @param amountDue the most that can be collected
 */
public record NotCollectable(OrderId orderId, Money amountDue) implements Rejection {
  @Override
  public String code() {
    return "NOT_COLLECTABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return amountDue.isPositive()
        ? "Only %s are due for order %s; collect at most that.".formatted(amountDue, orderId)
        : "Order %s has no amount due.".formatted(orderId);
  }
}
