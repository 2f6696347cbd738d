package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The requested refund exceeds the amount that can still be refunded.
 *
 * @param orderId the order
 * @param requested the requested refund amount
 * @param refundable the part of the payment that has not been refunded yet
 */
public record TooMuchRefunded(OrderId orderId, Money requested, Money refundable)
    implements Rejection {
  @Override
  public String code() {
    return "TOO_MUCH_REFUNDED";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "Only %s of order %s can still be refunded, not %s."
        .formatted(refundable, orderId, requested);
  }
}
