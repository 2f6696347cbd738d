package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order has changed {@link UserOrders#MAX_CHANGES} times, so its customer can only pay it in
 * full or cancel it. The shop can still make any change.
 *
 * @param orderId the order
 */
public record TooManyChanges(OrderId orderId) implements Rejection {
  @Override
  public String code() {
    return "TOO_MANY_CHANGES";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "Order %s has changed %s times. Pay it in full, cancel it, or ask the shop to change it."
        .formatted(orderId, UserOrders.MAX_CHANGES);
  }
}
