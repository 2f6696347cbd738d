package io.orderingengine.internal.order.mapper;

import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.OrderReplacementRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the links between replaced orders and their successors. An older store has none. */
public final class Replacements {
  private Replacements() {}

  /** Returns the link to the order that this one has replaced, or null. It never changes. */
  public static @Nullable OrderReplacementRow madeBy(long orderId, StoreQueries queries) {
    List<OrderReplacementRow> rows =
        OptionalTables.ofOrders(Table.ORDER_REPLACEMENTS, RowIds.of(orderId), queries);
    return rows.isEmpty() ? null : rows.get(0);
  }

  /** Returns the links from these orders to their successors. */
  public static List<OrderReplacementRow> of(RowIds replacedOrderIds, StoreQueries queries) {
    return OptionalTables.findByKeys(Table.ORDER_REPLACEMENTS, replacedOrderIds, queries);
  }
}
