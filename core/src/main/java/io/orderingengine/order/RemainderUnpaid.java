package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * A checkout must be paid in full from the balance, but the cart limits the balance payment to a
 * lower amount.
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
