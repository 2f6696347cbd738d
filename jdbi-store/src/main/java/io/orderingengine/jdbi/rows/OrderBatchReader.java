package io.orderingengine.jdbi.rows;

import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement.RowHandler;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlType;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Reads many orders by id in one statement. A plain {@code IN} list is avoided, because PostgreSQL
 * would plan a table scan while the table is small, and keep that plan as the table grows.
 * Thread-safe.
 */
final class OrderBatchReader {
  private static final List<SqlColumn<Long>> ID =
      List.of(new SqlColumn<>("id", SqlType.BIGINT, id -> id));

  private final QueryRunner runner;
  private final TableMapping<OrderRow> orders;
  private final TableMapping<PaymentRow> payments;
  private final TableMapping<OrderItemRow> items;
  private final SqlSyntax syntax;
  private final String selectOrders;

  OrderBatchReader(QueryRunner runner, StoreTables tables) {
    this.runner = runner;
    syntax = tables.syntax();
    orders = new TableMapping<>(Table.ORDERS, tables);
    payments = new TableMapping<>(Table.PAYMENTS, tables);
    items = new TableMapping<>(Table.ORDER_ITEMS, tables);
    String joins =
        syntax.joinClause(payments.name, "p", "order_id", "t.id")
            + syntax.joinClause(items.name, "i", "order_id", "t.id");
    selectOrders =
        "SELECT "
            + String.join(", ", orders.select("t"), payments.select("p"), items.select("i"))
            + syntax.fromClause(orders.name, joins, ID)
            + syntax.noCacheCondition();
  }

  List<OrderRows> orders(RowIds ids) {
    int payment = 1 + orders.columns.size();
    int item = payment + payments.columns.size();
    Map<Long, OrderRows> withoutItems = new HashMap<>();
    List<OrderItemRow> allItems = new ArrayList<>();
    select(
        selectOrders,
        ID,
        ids,
        row -> {
          if (!withoutItems.containsKey(row.getLong(1))) {
            withoutItems.put(
                row.getLong(1),
                new OrderRows(orders.read(row, 1), List.of(), payments.read(row, payment)));
          }
          allItems.add(items.read(row, item));
        });
    Map<Long, List<OrderItemRow>> byOrder =
        byId(allItems).collect(Collectors.groupingBy(OrderItemRow::orderId));
    return withoutItems.values().stream()
        .map(
            rows ->
                new OrderRows(
                    rows.order(),
                    byOrder.getOrDefault(rows.order().id(), List.of()),
                    rows.payment()))
        .toList();
  }

  /** Returns the table's rows whose {@code order_id} is in {@code orderIds}, sorted by id. */
  <R extends Row> List<R> byOrder(TableMapping<R> table, RowIds orderIds) {
    return byColumn(table, "order_id", orderIds);
  }

  /** Returns the table's rows that have one of the ids in an indexed column, sorted by id. */
  <R extends Row> List<R> byColumn(TableMapping<R> table, String column, RowIds ids) {
    if (ids.isEmpty()) {
      return List.of();
    }
    List<SqlColumn<Long>> key = List.of(new SqlColumn<>(column, SqlType.BIGINT, id -> id));
    String sql =
        "SELECT "
            + table.select("t")
            + syntax.fromClause(table.name, "", key)
            + syntax.noCacheCondition();
    List<R> found = new ArrayList<>();
    select(sql, key, ids, row -> found.add(table.read(row, 1)));
    return byId(found).toList();
  }

  private static <R extends Row> Stream<R> byId(List<R> rows) {
    return rows.stream().sorted(Comparator.comparingLong(Row::id));
  }

  private void select(String sql, List<SqlColumn<Long>> key, RowIds ids, RowHandler each) {
    runner.select(
        List.of(new Select<>(sql, key, LongStream.of(ids.toArray()).boxed().toList(), each)));
  }
}
