package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order does not exist, or belongs to another user.
 *
 * @param orderId the requested order id
 */
public record OrderNotFound(OrderId orderId) implements Rejection {
  @Override
  public String code() {
    return "ORDER_NOT_FOUND";
  }

  @Override
  public Kind kind() {
    return Kind.NOT_FOUND;
  }

  @Override
  public String message() {
    return "Order %s does not exist or belongs to another user; check the orders of the user."
        .formatted(orderId);
  }
}
