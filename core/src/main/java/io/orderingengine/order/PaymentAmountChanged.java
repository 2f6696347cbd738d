package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The payment amount differs from the expected amount, because a price or a discount has changed.
 *
 * @param expected the amount passed to {@link Checkout#expectPayment}
 * @param actual the current payment amount, net of discounts
 */
public record PaymentAmountChanged(Money expected, Money actual) implements Rejection {
  @Override
  public String code() {
    return "PAYMENT_AMOUNT_CHANGED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "The amount to pay is now %s instead of %s; show it to the user before ordering."
        .formatted(actual, expected);
  }
}
