package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * A payment does not match the amount due, which stays due.
 *
 * @param orderId the order
 * @param due what has to be paid
 * @param paid what was offered from the balance, which is not taken; or what a deprecated payment
 *     call has refused. With refund tracking, that is a pending refund. Otherwise the application
 *     must refund it, unless the rest is paid under the same reference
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
