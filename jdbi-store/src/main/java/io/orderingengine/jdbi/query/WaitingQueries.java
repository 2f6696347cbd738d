package io.orderingengine.jdbi.query;

import io.orderingengine.jdbi.sql.SqlType;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.WaitingUnits;
import io.orderingengine.support.StockLack;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds {@link WaitingUnits}. The formula of the lack mirrors {@link StoreQueries#waitingUnits}.
 */
record WaitingQueries(SelectRunner runner) {
  private static final String LACK = "COALESCE(s.units, 0) + COALESCE(t.shortage, 0) - t.stock";

  private static final int OPTIONS_PER_QUERY = 50;

  /** The newest items of an option since a time, up to a limit. */
  private record Search(long optionId, long limit, Instant since) {}

  private record Item(long id, long orderId, long optionId, Instant time, long units, long lack) {}

  /** Reads the setting and the index of shortages in one statement. */
  boolean arePossible() {
    String sql =
        ("SELECT 1 FROM %1$s AS s WHERE s.id = ?%2$s UNION ALL"
                + " (SELECT 1 FROM %3$s AS t WHERE t.shortage > 0%2$s ORDER BY t.created_at, t.id%4$s)")
            .formatted(
                runner.name(Table.SETTINGS),
                runner.syntax.noCacheCondition(),
                runner.name(Table.PRODUCT_OPTIONS),
                runner.syntax.nthRowClause(1));
    return !runner.list(sql, List.of(SettingRow.INCOMING_STOCK), (row, context) -> true).isEmpty();
  }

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
    List<Search> searches =
        RowIds.of(since.keySet(), id -> id)
            .chunks()
            .flatMap(options -> lacks(options).stream())
            .map(
                lack ->
                    new Search(
                        lack.getKey(),
                        lack.getValue(),
                        Objects.requireNonNull(since.get(lack.getKey()))))
            .toList();

    return IntStream.iterate(0, i -> i < searches.size(), i -> i + OPTIONS_PER_QUERY)
        .mapToObj(i -> searches.subList(i, Math.min(searches.size(), i + OPTIONS_PER_QUERY)))
        .flatMap(some -> newest(LACK + " FROM " + optionsWithIncoming(), some).stream())
        .filter(item -> orders.indexOf(item.orderId()) >= 0)
        .toList();
  }

  /** Returns the newest reserved units of an option, as many as its shortage exceeds its stock. */
  List<WaitingUnits> missing(ProductOptionRow option) {
    long units = Objects.requireNonNullElse(option.shortage(), 0L) - option.stock();
    String shortage =
        "COALESCE(t.shortage, 0) - t.stock FROM " + runner.name(Table.PRODUCT_OPTIONS) + " AS t";
    return units <= 0
        ? List.of()
        : newest(shortage, List.of(new Search(option.id(), units, Instant.EPOCH)));
  }

  /** Returns whether any of these orders has an option whose shelf lacks reserved units. */
  boolean mayWait(List<OrderRows> orders) {
    List<OrderItemRow> items = orders.stream().flatMap(order -> order.items().stream()).toList();
    return RowIds.of(items, OrderItemRow::productDetailId)
        .chunks()
        .anyMatch(options -> !lacks(options).isEmpty());
  }

  /**
   * Returns a table {@code x} of the unshipped orders that do not wait. Its window is {@link
   * StockLack} in SQL. It must drive the join: as a condition, H2 would compute the window again
   * for each order.
   */
  String notWaiting() {
    return ("(SELECT w.order_id FROM (SELECT i.order_id, %1$s AS units, %2$s AS lack,"
            + " SUM(%1$s) OVER (PARTITION BY t.id ORDER BY i.created_at DESC, i.id DESC"
            + " ROWS UNBOUNDED PRECEDING) AS total FROM %3$s AS o%4$s%5$s%6$s WHERE %7$s%8$s) AS w"
            + " GROUP BY w.order_id HAVING"
            + " COUNT(CASE WHEN w.units > 0 AND w.total - w.units < w.lack THEN 1 END) = 0) AS x")
        .formatted(
            "GREATEST(" + StockQueries.TO_SHIP + ", 0)",
            LACK,
            runner.name(Table.ORDERS),
            runner.join(Table.ORDER_ITEMS, "i", "order_id", "o.id"),
            runner.join(Table.PRODUCT_OPTIONS, "t", "id", "i.product_detail_id"),
            incomingIfAny(),
            StockQueries.UNSHIPPED.replace("t.", "o."),
            runner.syntax.noCacheCondition());
  }

  private String optionsWithIncoming() {
    return runner.name(Table.PRODUCT_OPTIONS) + " AS t" + incomingIfAny();
  }

  private String incomingIfAny() {
    return runner.syntax.outerJoinClause(
        runner.name(Table.INCOMING_STOCK), "s", "s.product_detail_id = t.id", /* isById= */ false);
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
   *
   * @param lackFrom the lack's formula and its FROM clause, with the option as {@code t}
   */
  private List<WaitingUnits> newest(String lackFrom, List<Search> searches) {
    Map<Long, List<Item>> byOption =
        items(lackFrom, searches).stream()
            .sorted(Comparator.comparing(Item::time).thenComparingLong(Item::id).reversed())
            .collect(Collectors.groupingBy(Item::optionId));

    List<WaitingUnits> all = new ArrayList<>();
    for (Search search : searches) {
      List<Item> items = byOption.getOrDefault(search.optionId, List.of());
      List<WaitingUnits> waiting = new ArrayList<>();
      var lack = new StockLack(items.isEmpty() ? 0 : items.get(0).lack);
      for (int i = 0; i < items.size() && lack.rest() > 0; i++) {
        Item item = items.get(i);
        waiting.add(new WaitingUnits(item.orderId, item.optionId, lack.take(item.units)));
      }
      // If more was sold in between, a doubled limit catches up.
      var longer = new Search(search.optionId, 2 * search.limit + lack.rest(), search.since);
      all.addAll(
          lack.rest() > 0 && items.size() == search.limit
              ? newest(lackFrom, List.of(longer))
              : waiting);
    }
    return all;
  }

  private List<Item> items(String lackFrom, List<Search> searches) {
    String sql =
        ("SELECT i.id, i.order_id, i.product_detail_id, %s AS sold_at, %s AS units,"
                + " (SELECT %s WHERE t.id = ?) AS lack FROM %s AS i"
                + " WHERE i.product_detail_id = ? AND i.created_at >= ? AND %2$s > 0"
                + " AND (SELECT CASE WHEN %s THEN 1 END FROM %s AS t WHERE t.id = i.order_id) = 1%s"
                + " ORDER BY i.created_at DESC, i.id DESC%s")
            .formatted(
                runner.syntax.selectExpression(SqlType.of(Instant.class), "i.created_at"),
                StockQueries.TO_SHIP,
                lackFrom,
                runner.name(Table.ORDER_ITEMS),
                StockQueries.UNSHIPPED,
                runner.name(Table.ORDERS),
                runner.syntax.noCacheCondition(),
                runner.syntax.limitClause());
    SqlQuery all =
        SqlQuery.unionAll(
            searches.stream()
                .map(it -> new SqlQuery(sql, List.of(it.optionId, it.optionId, it.since, it.limit)))
                .toList());

    return runner.search(
        all.sql(),
        all.arguments(),
        (row, context) ->
            new Item(
                row.getLong(1),
                row.getLong(2),
                row.getLong(3),
                Objects.requireNonNull(runner.syntax.readInstant(row, 4)),
                row.getLong(5),
                row.getLong(6)));
  }
}
