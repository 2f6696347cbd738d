package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The limit set with {@link Checkout#fromBalance(Money)} is less than the order's payment amount.
 * {@link Orders#checkout} must pay the whole order from the balance.
 *
 * @param required the order's payment amount
 * @param fromBalance the limit passed to {@link Checkout#fromBalance(Money)}
 */
public record RemainderUnpaid(Money required, Money fromBalance) implements Rejection {
  @Override
  public String code() {
    return "REMAINDER_UNPAID";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "The order costs %s, but the balance may pay only %s; call place instead of checkout, and pay the rest later."
        .formatted(required, fromBalance);
  }
}
