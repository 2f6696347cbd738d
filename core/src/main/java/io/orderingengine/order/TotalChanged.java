package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The total before discounts differs from the expected total, because prices have changed.
 *
 * @param expected the total passed to the deprecated {@code Checkout.expectTotal}
 * @param actual the current total, before discounts
 */
public record TotalChanged(Money expected, Money actual) implements Rejection {
  @Override
  public String code() {
    return "TOTAL_CHANGED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "The total is now %s instead of %s; show it to the user before ordering."
        .formatted(actual, expected);
  }
}
