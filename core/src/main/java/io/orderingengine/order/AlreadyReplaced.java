package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * Another cart has {@linkplain Checkout#replacing replaced} the order, for example in a second tab.
 *
 * @param orderId the order that the call names
 * @param successorId the order that has replaced it
 */
public record AlreadyReplaced(OrderId orderId, OrderId successorId) implements Rejection {
  @Override
  public String code() {
    return "ALREADY_REPLACED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s was replaced by order %s; use that order instead."
        .formatted(orderId, successorId);
  }
}
