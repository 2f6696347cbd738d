package io.orderingengine.jdbi.query;

import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.spi.StockRows;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the {@link StockMovements} of product options in one statement, so that they belong to
 * one snapshot. The statement adds up several {@link Part}s, each of which reads one index range
 * for all options. The formulas mirror {@link OrderItemRow#unitsToShip} and {@link
 * OrderRows#shipmentItems}.
 */
record StockQueries(SelectRunner runner) {
  static final String TO_SHIP =
      "i.quantity - i.refunded - COALESCE(i.shipped, 0) + COALESCE(i.returned, 0)";
  static final String UNSHIPPED = "t.status IN ('PLACED', 'PAID') AND t.shipped_at IS NULL";

  private static final String RESERVED = "GREATEST(" + TO_SHIP + ", 0)";
  private static final String UNPAID = "t.status = 'PLACED' AND t.shipped_at IS NULL";

  /** The units of an order that was marked as shipped, without shipment rows. */
  private static final String MARKED_UNITS =
      "GREATEST(i.quantity - i.refunded - COALESCE(i.shipped, 0) + COALESCE(i.returned,"
          + " CASE WHEN i.modified_at < t.shipped_at THEN 0 ELSE i.refunded END), 0)";

  /** Lists the statuses, so that it can use the index on status and shipping time. */
  private static final String MARKED_SINCE =
      "t.status IN ('PLACED', 'PAID', 'CANCELLED') AND t.shipped_at >= ?";

  private static final List<String> SUMS =
      List.of("reserved", "shipped", "adjusted", "written_off", "delivered");

  private static final int FIRST_LIMIT = 256;
  private static final int LAST_LIMIT = 1 << 20;

  /**
   * Rows that contribute to the sums.
   *
   * @param option the column with the option's id
   * @param sums an expression for each of the {@link #SUMS}
   * @param times the number of parameters in the sums and the condition, which are all the same
   *     time
   */
  private record Part(String option, List<String> sums, String from, String where, int times) {}

  List<StockRows> stock(RowIds ids) {
    return ids.isEmpty()
        ? List.of()
        : sum(ids, ofOrders(ids, null), null).stream().map(StockMovements::stock).toList();
  }

  List<StockMovements> since(RowIds ids, Instant since) {
    if (ids.isEmpty()) {
      return List.of();
    }
    List<Part> parts = new ArrayList<>(ofOrders(ids, since));
    parts.addAll(List.of(shipments(), adjustments()));
    return sum(ids, parts, since);
  }

  /** Returns only the sums of the adjustments, and reads no order. */
  List<StockMovements> adjustmentsSince(RowIds ids, Instant since) {
    return ids.isEmpty() ? List.of() : sum(ids, List.of(adjustments()), since);
  }

  private List<StockMovements> sum(RowIds ids, List<Part> parts, @Nullable Instant since) {
    var options =
        new Part("t.id", orders("0", "0"), runner.name(Table.PRODUCT_OPTIONS) + " AS t", "TRUE", 0);
    List<Object> arguments = new ArrayList<>();
    List<String> selects = new ArrayList<>();
    for (Part part : Stream.concat(Stream.of(options), parts.stream()).toList()) {
      selects.add(select(part, ids, since, arguments));
    }
    String sql =
        "SELECT %s, %s FROM (SELECT u.id, %s FROM (%s) AS u GROUP BY u.id) AS m%s"
            .formatted(
                SUMS.stream().map(sum -> "m." + sum).collect(Collectors.joining(", ")),
                runner.mapping(Table.PRODUCT_OPTIONS).select("t"),
                SUMS.stream()
                    .map("SUM(u.%1$s) AS %1$s"::formatted)
                    .collect(Collectors.joining(", ")),
                String.join(" UNION ALL ", selects),
                runner.syntax.outerJoinClause(
                    runner.name(Table.PRODUCT_OPTIONS), "t", "t.id = m.id", /* isById= */ true));
    return runner.search(
        sql,
        arguments,
        (row, context) ->
            new StockMovements(
                new StockRows(
                    runner.mapping(Table.PRODUCT_OPTIONS).read(row, SUMS.size() + 1),
                    row.getLong(1)),
                row.getLong(2),
                row.getLong(3),
                row.getLong(4),
                row.getLong(5)));
  }

  private String select(Part part, RowIds ids, @Nullable Instant since, List<Object> arguments) {
    for (int i = 0; i < part.times; i++) {
      arguments.add(Objects.requireNonNull(since));
    }
    var columns = new StringBuilder(part.option + " AS id");
    for (int i = 0; i < SUMS.size(); i++) {
      columns.append(", ").append(part.sums.get(i)).append(" AS ").append(SUMS.get(i));
    }
    return "(SELECT %s FROM %s WHERE %s AND %s%s%s)"
        .formatted(
            columns,
            part.from,
            part.where,
            RowSelection.in(part.option, ids, arguments),
            runner.syntax.noCacheCondition(),
            runner.lock);
  }

  /**
   * Returns the parts for the reserved units and, given a time, for the units of the orders that
   * were marked as shipped since.
   */
  private List<Part> ofOrders(RowIds ids, @Nullable Instant since) {
    String option = "i.product_detail_id";
    if (hasFewerItems(ids, since)) {
      String from =
          runner.name(Table.ORDER_ITEMS)
              + " AS i"
              + runner.join(Table.ORDERS, "t", "id", "i.order_id");
      String marked = since == null ? "0" : onlyIf(MARKED_SINCE, MARKED_UNITS);
      return List.of(
          new Part(
              option,
              orders(onlyIf(UNSHIPPED, RESERVED), marked),
              from,
              "TRUE",
              since == null ? 0 : 1));
    }
    String from =
        runner.name(Table.ORDERS)
            + " AS t"
            + runner.join(Table.ORDER_ITEMS, "i", "order_id", "t.id");
    List<Part> parts = new ArrayList<>();
    Stream.concat(Stream.of(UNPAID), OrderFilterSql.UNSHIPPED.stream())
        .forEach(where -> parts.add(new Part(option, orders(RESERVED, "0"), from, where, 0)));
    if (since != null) {
      parts.add(new Part(option, orders("0", MARKED_UNITS), from, MARKED_SINCE, 1));
    }
    return parts;
  }

  private Part shipments() {
    return new Part(
        "s.product_detail_id",
        orders("0", "s.quantity"),
        runner.name(Table.SHIPMENT_ITEMS) + " AS s",
        "s.created_at >= ? AND s.voided_at IS NULL",
        1);
  }

  private Part adjustments() {
    String arrived = "a.shelf_units > 0 AND a.created_at > ?";
    return new Part(
        "a.product_detail_id",
        List.of(
            "0",
            "0",
            onlyIf("a.shelf_units < 0 AND a.order_id IS NULL OR " + arrived, "a.shelf_units"),
            onlyIf("a.shelf_units < 0 AND a.order_id IS NOT NULL", "-a.shelf_units"),
            onlyIf("a.order_id IS NULL AND " + arrived, "a.shelf_units")),
        runner.name(Table.STOCK_ADJUSTMENTS) + " AS a",
        "a.created_at >= ?",
        3);
  }

  private static List<String> orders(String reserved, String shipped) {
    return List.of(reserved, shipped, "0", "0", "0");
  }

  private static String onlyIf(String condition, String units) {
    return "CASE WHEN " + condition + " THEN " + units + " ELSE 0 END";
  }

  /**
   * Returns whether to start from the options' own order items. Only if they are many, and the shop
   * has fewer orders that are unshipped or were just shipped, those orders are the better start.
   * Counts both with a rising limit, but not for a locking query, which must not lock old orders.
   */
  private boolean hasFewerItems(RowIds ids, @Nullable Instant since) {
    if (!runner.lock.isEmpty()) {
      return false;
    }
    for (int limit = FIRST_LIMIT + 4 * (ids.size() - 1); limit <= LAST_LIMIT; limit *= 16) {
      List<Object> arguments = new ArrayList<>();
      String own = RowSelection.in("t.product_detail_id", ids, arguments);
      List<String> orders = new ArrayList<>();
      orders.add(nth(limit, Table.ORDERS, OrderFilterSql.PLAIN_UNSHIPPED, "t.created_at"));
      orders.add(nth(limit, Table.ORDERS, UNPAID, "t.created_at"));
      if (since != null) {
        orders.add(
            nth(limit, Table.ORDERS, "t.status = 'PAID' AND t.shipped_at >= ?", "t.shipped_at"));
        arguments.add(since);
      }
      String sql =
          "SELECT CASE WHEN %s IS NULL THEN 'items' WHEN COALESCE(%s) IS NULL THEN 'orders' ELSE 'more' END"
              .formatted(
                  nth(limit, Table.ORDER_ITEMS, own, "t.product_detail_id, t.created_at"),
                  String.join(", ", orders));
      String start = runner.search(sql, arguments, (row, context) -> row.getString(1)).get(0);
      if (!start.equals("more")) {
        return start.equals("items");
      }
    }
    return true;
  }

  private String nth(int row, Table<?> table, String where, String order) {
    return "(SELECT 1 FROM %s AS t WHERE %s ORDER BY %s%s)"
        .formatted(runner.name(table), where, order, runner.syntax.nthRowClause(row));
  }
}
