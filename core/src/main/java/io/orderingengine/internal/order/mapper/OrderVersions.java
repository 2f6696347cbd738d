package io.orderingengine.internal.order.mapper;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that several queries saw an order at one moment. Every change of an order changes its row,
 * so a reader takes that row first, and compares it after its last query. Commands use {@link
 * PrefetchedOrder#isCurrent} instead, which needs no further query.
 */
public final class OrderVersions {
  private OrderVersions() {}

  /** Returns the ids of the orders that have changed since they were read. */
  public static RowIds changed(List<OrderRows> read, StoreQueries queries) {
    if (read.isEmpty()) {
      return RowIds.none();
    }
    List<OrderRow> before = read.stream().map(OrderRows::order).toList();
    Set<OrderRow> now = new HashSet<>(queries.find(Table.ORDERS, RowIds.of(before, OrderRow::id)));
    return RowIds.of(before.stream().filter(row -> !now.contains(row)).toList(), OrderRow::id);
  }

  /** Throws a conflict if an order has changed since it was read. The engine then reads again. */
  public static void requireUnchanged(List<OrderRows> read, StoreQueries queries) {
    RowIds changed = changed(read, queries);
    if (!changed.isEmpty()) {
      throw new StoreConflictException("order " + changed.get(0) + " changed while it was read");
    }
  }
}
