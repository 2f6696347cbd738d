package io.orderingengine.internal.order.mapper;

import io.orderingengine.spi.OrderRows;
import java.util.function.Function;

/**
 * What the {@link OrderLoader} reads of an order.
 *
 * @param likely the parts that are worth reading together with the order, before their conditions
 *     are known
 * @param parts returns the parts that an order needs
 * @param isVerified whether the loader must detect a change during the read. A command detects it
 *     without a further query, with {@link PrefetchedOrder#isCurrent}
 */
public record OrderSelection(
    OrderParts likely, Function<OrderRows, OrderParts> parts, boolean isVerified) {
  public static OrderSelection of(OrderParts likely, Function<OrderRows, OrderParts> parts) {
    return new OrderSelection(likely, parts, true);
  }

  /** Returns a selection of parts that are all read together with the order. */
  public static OrderSelection of(OrderParts parts) {
    return of(parts, rows -> parts);
  }

  /** Returns a selection that reads each part only if its condition holds. */
  public static OrderSelection onDemand(OrderParts parts) {
    return of(OrderParts.NONE, rows -> parts);
  }

  /** Returns a selection with further parts, which are read on demand. */
  public OrderSelection and(OrderParts more) {
    return new OrderSelection(likely, rows -> parts.apply(rows).and(more), isVerified);
  }

  /** Returns a selection that serves both purposes. */
  public OrderSelection and(OrderSelection other) {
    return new OrderSelection(
        likely.and(other.likely),
        rows -> parts.apply(rows).and(other.parts.apply(rows)),
        isVerified || other.isVerified);
  }

  public OrderSelection expecting(OrderParts more) {
    return new OrderSelection(likely.and(more), parts, isVerified);
  }

  public OrderSelection unverified() {
    return new OrderSelection(likely, parts, false);
  }
}
