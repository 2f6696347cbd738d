package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The payment does not match the amount due. The amount due is unchanged.
 *
 * @param orderId the order
 * @param due the amount due
 * @param paid the amount offered from the balance, which is not debited, or the provider payment
 *     that the deprecated {@code confirmPayment} rejected. With refund tracking, a rejected
 *     provider payment becomes a pending refund. Without tracking, the application must refund it,
 *     unless the remainder is paid under the same reference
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
