package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The payment does not match the amount due. The amount due is unchanged, and nothing is debited
 * from the balance.
 *
 * <p>If the deprecated {@code confirmPayment} returns this rejection and refund tracking is
 * enabled, the provider payment becomes a pending refund. Without tracking, the payment is not
 * recorded. The application must then either refund the payment, or collect the remainder and
 * confirm the full amount with the same payment reference.
 *
 * @param orderId the order
 * @param due the amount due
 * @param paid the amount of the rejected balance payment or provider payment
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
