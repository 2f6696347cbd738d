package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order's version differs from the version passed to {@link Orders#ifVersion}.
 *
 * @param orderId the order
 * @param expected the required version
 * @param actual the order's current version
 */
public record OrderChanged(OrderId orderId, long expected, long actual) implements Rejection {
  @Override
  public String code() {
    return "ORDER_CHANGED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s has changed: it has version %s, not %s. Review it and try again."
        .formatted(orderId, actual, expected);
  }
}
