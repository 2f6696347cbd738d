package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.order.model.Holds;
import io.orderingengine.spi.OrderChangeRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An order's row has the names of its holds, joined by commas, so that shipping and lists need no
 * further query. Its history has a row for each hold that was placed or released.
 */
public final class HoldEncoding {
  private HoldEncoding() {}

  public static Holds decode(OrderRow order) {
    String names = order.holds();
    return names == null ? Holds.NONE : new Holds(List.of(names.split(",", -1)));
  }

  static @Nullable String encode(Holds holds) {
    return holds.isEmpty() ? null : String.join(",", holds.names());
  }

  static void writeHistory(long orderId, Holds before, Holds after, DecisionContext context) {
    if (!before.equals(after)) {
      insert(orderId, OrderChangeRow.Kind.HOLD_PLACED, after.minus(before.names()), context);
      insert(orderId, OrderChangeRow.Kind.HOLD_RELEASED, before.minus(after.names()), context);
    }
  }

  private static void insert(
      long orderId, OrderChangeRow.Kind kind, Holds holds, DecisionContext context) {
    for (String name : holds.names()) {
      context.insert(
          Table.ORDER_CHANGES,
          new OrderChangeRow(context.nextId(), orderId, kind, 0, name, context.now()));
    }
  }
}
