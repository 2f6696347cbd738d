package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The order was accepted for shipping, so the balance's part of its payment cannot be lowered.
 *
 * @param orderId the order
 * @param fromBalance what the balance has paid
 */
public record AlreadyAccepted(OrderId orderId, Money fromBalance) implements Rejection {
  @Override
  public String code() {
    return "ALREADY_ACCEPTED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s was accepted with %s from the balance, and that part cannot be lowered."
        .formatted(orderId, fromBalance);
  }
}
