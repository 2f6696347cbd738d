package io.orderingengine.order;

import io.orderingengine.support.Require;
import java.io.Serializable;

/**
 * The id of an order, assigned by the engine. Immutable.
 *
 * @param value the id as a number
 */
public record OrderId(long value) implements Serializable {
  /** Creates an id. The value must be positive. */
  public OrderId {
    Require.positive("orderId", value);
  }

  /** Returns the id with the given value. */
  public static OrderId of(long value) {
    return new OrderId(value);
  }

  /** Parses an id, such as {@code 17}. */
  public static OrderId of(String value) {
    return new OrderId(Require.number("orderId", value));
  }

  /** Returns the id as a decimal number, which {@link #of(String)} can parse. */
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
