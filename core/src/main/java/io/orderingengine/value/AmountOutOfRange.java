package io.orderingengine.value;

import io.orderingengine.support.Truncate;

/**
 * A total would overflow the 64-bit integer in which amounts are stored.
 *
 * @param field the name of the total, such as {@code balance}
 * @param amount the amount that was to be added; for an order total, the unit price of the item
 *     that caused the overflow
 */
public record AmountOutOfRange(String field, Money amount) implements Rejection {
  @Override
  public String code() {
    return "AMOUNT_OUT_OF_RANGE";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "The %s would exceed %d; use smaller amounts."
        .formatted(Truncate.value(field), Long.MAX_VALUE);
  }
}
