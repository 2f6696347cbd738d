package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order follows {@link Checkout#MAX_REPLACEMENTS} replacements in a row, so {@code place}
 * cannot replace it. {@code checkout} still can.
 *
 * @param orderId the order that stays in force
 */
public record TooManyReplacements(OrderId orderId) implements Rejection {
  @Override
  public String code() {
    return "TOO_MANY_REPLACEMENTS";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s follows %s replacements; keep it, or cancel it and place a new order."
        .formatted(orderId, Checkout.MAX_REPLACEMENTS);
  }
}
