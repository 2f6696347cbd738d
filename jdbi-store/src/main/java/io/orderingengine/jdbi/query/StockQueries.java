package io.orderingengine.jdbi.query;

import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.spi.StockRows;
import io.orderingengine.spi.Table;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.mapper.RowMapper;
import org.jspecify.annotations.Nullable;

/**
 * Computes a product option's {@link StockMovements} . The formulas mirror {@link
 * OrderItemRow#unitsToShip} and {@link OrderRows#shipmentItems}.
 */
record StockQueries(SelectRunner runner) {
  static final String TO_SHIP =
      "i.quantity - i.refunded - COALESCE(i.shipped, 0) + COALESCE(i.returned, 0)";
  static final String UNSHIPPED = "t.status IN ('PLACED', 'PAID') AND t.shipped_at IS NULL";

  @Nullable StockRows stock(long optionId) {
    return withOption(optionId, List.of(reserved(optionId)), (row, context) -> stock(row, 2));
  }

  @Nullable StockMovements since(long optionId, Instant since) {
    return withOption(
        optionId,
        List.of(reserved(optionId), movements(optionId, since)),
        (row, context) ->
            new StockMovements(stock(row, 5), row.getLong(2), row.getLong(3), row.getLong(4)));
  }

  /** Completes the sums of an option's orders, and reads no order. */
  StockMovements withAdjustments(StockRows stock, long shipped, Instant since) {
    long id = stock.option().id();
    return runner
        .search(
            "SELECT " + adjusted() + ", " + writtenOff(),
            List.of(id, since, since, id, since),
            (row, context) -> new StockMovements(stock, shipped, row.getLong(1), row.getLong(2)))
        .get(0);
  }

  private StockRows stock(ResultSet row, int option) throws SQLException {
    return new StockRows(runner.mapping(Table.PRODUCT_OPTIONS).read(row, option), row.getLong(1));
  }

  private <R> @Nullable R withOption(long optionId, List<SqlQuery> sums, RowMapper<R> mapper) {
    String sql =
        "SELECT %s, %s WHERE t.id = ?%s"
            .formatted(
                sums.stream().map(SqlQuery::sql).collect(Collectors.joining(", ")),
                runner.columnsFrom(Table.PRODUCT_OPTIONS),
                runner.syntax.noCacheCondition());
    List<Object> arguments =
        Stream.concat(sums.stream().flatMap(sum -> sum.arguments().stream()), Stream.of(optionId))
            .toList();
    return SelectRunner.first(runner.search(sql, arguments, mapper));
  }

  /**
   * Returns whether the option has fewer order items than the shop has unshipped orders, as in a
   * shop that records no shipments. Counts both with a rising limit.
   */
  private boolean hasFewerItems(long optionId) {
    for (int limit = OrderQueries.MANY; limit < 1_000_000; limit *= 8) {
      if (!runner.hasAtLeast(limit, Table.ORDERS, OrderFilterSql.PLAIN_UNSHIPPED)) {
        return false;
      }
      if (!runner.hasAtLeast(limit, Table.ORDER_ITEMS, "t.product_detail_id = ?", optionId)) {
        return true;
      }
    }
    return true;
  }

  private SqlQuery reserved(long optionId) {
    boolean fromItems = hasFewerItems(optionId);
    String units = "GREATEST(" + TO_SHIP + ", 0)";
    String from =
        fromItems
            ? runner.name(Table.ORDER_ITEMS)
                + " AS i"
                + runner.join(Table.ORDERS, "t", "id", "i.order_id")
            : itemsOfOrders();
    List<String> parts =
        fromItems
            ? List.of(UNSHIPPED)
            : Stream.concat(
                    Stream.of("t.status = 'PLACED' AND t.shipped_at IS NULL"),
                    OrderFilterSql.UNSHIPPED.stream())
                .toList();
    return new SqlQuery(
        parts.stream()
            .map(part -> sum(units, from, "i.product_detail_id = ? AND " + part))
            .collect(Collectors.joining(" + ")),
        Collections.nCopies(parts.size(), optionId));
  }

  /**
   * Returns the units that were shipped, adjusted and written off since a time, as three columns.
   */
  private SqlQuery movements(long optionId, Instant since) {
    return new SqlQuery(
        String.join(", ", shipped(), adjusted(), writtenOff()),
        List.of(optionId, since, optionId, since, optionId, since, since, optionId, since));
  }

  /**
   * Returns the units shipped since a given time, as the sum of two subqueries: units in shipment
   * rows, and units of orders that were marked as shipped. The second subquery lists the statuses
   * so that it can use the index on status and shipping time.
   */
  private String shipped() {
    String returned =
        "COALESCE(i.returned, CASE WHEN i.modified_at < t.shipped_at THEN 0 ELSE i.refunded END)";
    return sum(
            "s.quantity",
            runner.name(Table.SHIPMENT_ITEMS) + " AS s",
            "s.product_detail_id = ? AND s.created_at >= ? AND s.voided_at IS NULL")
        + " + "
        + sum(
            "GREATEST(i.quantity - i.refunded - COALESCE(i.shipped, 0) + " + returned + ", 0)",
            itemsOfOrders(),
            "i.product_detail_id = ? AND t.status IN ('PLACED', 'PAID', 'CANCELLED') AND t.shipped_at >= ?");
  }

  private String adjusted() {
    return adjustments(
        "a.shelf_units",
        "(a.shelf_units < 0 AND a.order_id IS NULL OR a.shelf_units > 0 AND a.created_at > ?)");
  }

  private String writtenOff() {
    return adjustments("-a.shelf_units", "a.shelf_units < 0 AND a.order_id IS NOT NULL");
  }

  private String adjustments(String units, String condition) {
    return sum(
        units,
        runner.name(Table.STOCK_ADJUSTMENTS) + " AS a",
        "a.product_detail_id = ? AND a.created_at >= ? AND " + condition);
  }

  private String itemsOfOrders() {
    return runner.name(Table.ORDERS)
        + " AS t"
        + runner.join(Table.ORDER_ITEMS, "i", "order_id", "t.id");
  }

  private String sum(String units, String from, String where) {
    return "(SELECT COALESCE(SUM(%s), 0) FROM %s WHERE %s%s)"
        .formatted(units, from, where, runner.lock);
  }
}
