package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The amount paid from the balance cannot be reduced, because the order was {@linkplain
 * Orders#acceptUnpaid accepted unpaid}.
 *
 * @param orderId the order
 * @param fromBalance the amount already paid from the balance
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
    return "Order %s was accepted for shipment, so its balance payment of %s cannot be reduced."
        .formatted(orderId, fromBalance);
  }
}
