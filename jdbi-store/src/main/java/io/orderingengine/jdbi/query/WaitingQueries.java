package io.orderingengine.jdbi.query;

import io.orderingengine.spi.IncomingStockRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.WaitingUnits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;

/** Finds {@link WaitingUnits}. The formula of the lack mirrors {@link IncomingStockRow#lack}. */
record WaitingQueries(SelectRunner runner) {
  private static final String LACK = "s.units + COALESCE(t.shortage, 0) - t.stock";

  private record Item(long orderId, long units, long lack) {}

  /** Returns the waiting units of the orders that have these items. */
  List<WaitingUnits> among(List<OrderItemRow> items) {
    Map<Long, Instant> since = new HashMap<>();
    items.forEach(
        item ->
            since.merge(
                item.productDetailId(),
                item.createdAt(),
                BinaryOperator.minBy(Instant::compareTo)));
    RowIds orders = RowIds.of(items, OrderItemRow::orderId);
    return RowIds.of(since.keySet(), id -> id)
        .chunks()
        .flatMap(options -> lacks(options).stream())
        .flatMap(
            lack ->
                newest(
                    lack.getKey(),
                    lack.getValue(),
                    Objects.requireNonNull(since.get(lack.getKey())))
                    .stream())
        .filter(item -> orders.indexOf(item.orderId()) >= 0)
        .toList();
  }

  private String optionsWithIncoming() {
    return runner.name(Table.PRODUCT_OPTIONS)
        + " AS t"
        + runner.join(Table.INCOMING_STOCK, "s", "product_detail_id", "t.id");
  }

  private List<Map.Entry<Long, Long>> lacks(RowIds options) {
    List<Object> arguments = new ArrayList<>();
    String sql =
        "SELECT t.id, %s FROM %s WHERE %s AND %1$s > 0%s"
            .formatted(
                LACK,
                optionsWithIncoming(),
                RowSelection.idIn(options, arguments),
                runner.syntax.noCacheCondition());
    return runner.list(sql, arguments, (row, context) -> Map.entry(row.getLong(1), row.getLong(2)));
  }

  /**
   * Reads the lack again, so that it has the snapshot of the items. At most that many items can
   * wait, which ends the scan before an old option's history.
   */
  private List<WaitingUnits> newest(long optionId, long limit, Instant since) {
    String sql =
        ("SELECT i.order_id, %s, (SELECT %s FROM %s WHERE t.id = ?) FROM %s AS i"
                + " WHERE i.product_detail_id = ? AND i.created_at >= ? AND %1$s > 0"
                + " AND (SELECT CASE WHEN %s THEN 1 END FROM %s AS t WHERE t.id = i.order_id) = 1%s"
                + " ORDER BY i.created_at DESC, i.id DESC%s")
            .formatted(
                StockQueries.TO_SHIP,
                LACK,
                optionsWithIncoming(),
                runner.name(Table.ORDER_ITEMS),
                StockQueries.UNSHIPPED,
                runner.name(Table.ORDERS),
                runner.syntax.noCacheCondition(),
                runner.syntax.limitClause());
    List<Item> items =
        runner.search(
            sql,
            List.of(optionId, optionId, since, limit),
            (row, context) -> new Item(row.getLong(1), row.getLong(2), row.getLong(3)));
    List<WaitingUnits> waiting = new ArrayList<>();
    long lack = items.isEmpty() ? 0 : items.get(0).lack();
    for (int i = 0; i < items.size() && lack > 0; i++) {
      Item item = items.get(i);
      waiting.add(new WaitingUnits(item.orderId(), optionId, Math.min(lack, item.units())));
      lack -= item.units();
    }
    // If more was sold in between, a doubled limit catches up.
    return lack > 0 && items.size() == limit ? newest(optionId, 2 * limit + lack, since) : waiting;
  }
}
