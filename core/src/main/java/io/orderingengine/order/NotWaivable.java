package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The order is paid or cancelled, or less of its price is unpaid than was to be waived.
 *
 * @param orderId the order
 * @param waivable the most that can be waived
 */
public record NotWaivable(OrderId orderId, Money waivable) implements Rejection {
  @Override
  public String code() {
    return "NOT_WAIVABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return waivable.isPositive()
        ? "Only %s of order %s are unpaid; waive at most that.".formatted(waivable, orderId)
        : "Order %s has no unpaid price; call grantRefund, or writeOff for an amount due."
            .formatted(orderId);
  }
}
