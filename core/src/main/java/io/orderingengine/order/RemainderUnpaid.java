package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * A checkout pays everything from the balance, but its cart allows only a part.
 *
 * @param required the order's payment
 * @param fromBalance the amount given to {@link Checkout#fromBalance(Money)}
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
