package io.orderingengine.payment;

import io.orderingengine.order.OrderId;
import io.orderingengine.support.Truncate;
import io.orderingengine.value.Rejection;

/**
 * The payment was already recorded for another order.
 *
 * @param paymentId the provider's id of the payment
 * @param orderId the order that the payment belongs to
 */
public record PaymentOfAnotherOrder(String paymentId, OrderId orderId) implements Rejection {
  @Override
  public String code() {
    return "PAYMENT_OF_ANOTHER_ORDER";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return ("Payment '%s' belongs to order %s. If it was recorded there by mistake,"
            + " see docs/operations/debts.md#a-payment-that-was-recorded-wrongly.")
        .formatted(Truncate.value(paymentId), orderId);
  }
}
