package io.orderingengine.internal.execution.group;

import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OrderSnapshot;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rows of the orders that this process has placed unpaid and not yet shipped, as it last
 * committed them. They only tell an order's next command which rows to read, which saves its
 * lookup. Thread-safe.
 */
final class RecentOrders {
  /** The tables whose rows a command of a card order looks up with the order. */
  private static final List<Table<? extends Row>> PARTS =
      List.of(Table.OPEN_PAYMENTS, Table.OUTSIDE_PAYMENTS, Table.REPAYMENTS);

  /** Larger orders are not remembered, which bounds the memory. */
  private static final int MAX_ROWS = 16;

  private final BoundedRowMap<List<Row>> orders = new BoundedRowMap<>();

  /** Returns an order with all its rows in the tables of the snapshot, or null. */
  @Nullable OrderSnapshot find(long id) {
    List<Row> rows = orders.get(id);
    if (rows == null) {
      return null;
    }
    Map<Table<?>, List<? extends Row>> parts = new HashMap<>();
    PARTS.forEach(table -> parts.put(table, of(table, rows)));
    var order =
        new OrderRows(
            of(Table.ORDERS, rows).get(0),
            of(Table.ORDER_ITEMS, rows),
            of(Table.PAYMENTS, rows).get(0));
    return new OrderSnapshot(List.of(order), parts, RowIds.none());
  }

  private static <R extends Row> List<R> of(Table<R> table, List<Row> rows) {
    return rows.stream()
        .filter(table.rowType()::isInstance)
        .map(table.rowType()::cast)
        .sorted(Comparator.comparingLong(Row::id))
        .toList();
  }

  /**
   * Applies a commit. An order is forgotten if the commit shows that somebody else has changed it.
   */
  void add(Changes committed) {
    Map<Long, List<Row>> changed = new HashMap<>();
    for (OrderRow order : committed.inserts(Table.ORDERS)) {
      if (order.status() == OrderStatus.PLACED) {
        changed.put(order.id(), new ArrayList<>());
      }
    }
    apply(committed, Table.ORDERS, OrderRow::id, changed);
    apply(committed, Table.PAYMENTS, PaymentRow::orderId, changed);
    apply(committed, Table.ORDER_ITEMS, OrderItemRow::orderId, changed);
    apply(committed, Table.OPEN_PAYMENTS, OpenPaymentRow::orderId, changed);
    apply(committed, Table.OUTSIDE_PAYMENTS, OutsidePaymentRow::orderId, changed);
    apply(committed, Table.REPAYMENTS, RepaymentRow::orderId, changed);
    changed.forEach(
        (id, rows) -> {
          if (rows.size() <= MAX_ROWS && rows.stream().anyMatch(RecentOrders::isOpenOrder)) {
            orders.put(id, List.copyOf(rows));
          }
        });
  }

  private static boolean isOpenOrder(Row row) {
    return row instanceof OrderRow order
        && order.status() != OrderStatus.CANCELLED
        && order.shippedAt() == null;
  }

  private <R extends Row> void apply(
      Changes committed, Table<R> table, ToLongFunction<R> orderId, Map<Long, List<Row>> changed) {
    for (R row : committed.inserts(table)) {
      List<Row> rows = changed.computeIfAbsent(orderId.applyAsLong(row), this::take);
      if (rows != null) {
        rows.add(row);
      }
    }
    for (Changes.Update<R> update : committed.updates(table)) {
      long id = orderId.applyAsLong(update.after());
      List<Row> rows = changed.computeIfAbsent(id, this::take);
      if (rows != null && !Collections.replaceAll(rows, update.before(), update.after())) {
        changed.remove(id);
      }
    }
  }

  /** Removes an order while a commit is applied, so that no command sees half of that commit. */
  private @Nullable List<Row> take(long id) {
    List<Row> rows = orders.get(id);
    if (rows == null) {
      return null;
    }
    orders.remove(id);
    return new ArrayList<>(rows);
  }

  void clear() {
    orders.clear();
  }
}
