package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * A payment from the balance does not cover the amount that is due after a chargeback. The amount
 * due is unchanged, and nothing is debited from the balance.
 *
 * @param orderId the order
 * @param due the amount due
 * @param paid the amount of the rejected payment
 */
public record WrongPaymentAmount(OrderId orderId, Money due, Money paid) implements Rejection {
  @Override
  public String code() {
    return "WRONG_PAYMENT_AMOUNT";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s has %s due, so a payment of %s was not accepted."
        .formatted(orderId, due, paid);
  }
}
