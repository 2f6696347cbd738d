package io.orderingengine.jdbi.rows;

import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.spi.Table;
import java.util.function.Function;

/**
 * Builds the subqueries that compute a product option's {@link StockMovements}. The formulas mirror
 * {@link OrderItemRow#unitsToShip} and {@link OrderRows#shipmentItems}. The first parameter of each
 * subquery is the option's id; any further parameters are the start time.
 *
 * @param names returns a table's prefixed name
 * @param lock the locking clause to append to each SELECT, or ""
 */
record StockMovementSql(SqlSyntax syntax, Function<Table<?>, String> names, String lock) {
  String reserved() {
    return sum(
        "GREATEST(i.quantity - i.refunded - COALESCE(i.shipped, 0) + COALESCE(i.returned, 0), 0)",
        itemsOfOrders(),
        "i.product_detail_id = ? AND o.status IN ('PLACED', 'PAID') AND o.shipped_at IS NULL");
  }

  /**
   * Returns the units shipped since a given time, as the sum of two subqueries: units in shipment
   * rows, and units of orders that were marked as shipped. The second subquery lists the statuses
   * so that it can use the index on status and shipping time.
   */
  String shipped() {
    String returned =
        "COALESCE(i.returned, CASE WHEN i.modified_at < o.shipped_at THEN 0 ELSE i.refunded END)";
    return sum(
            "s.quantity",
            names.apply(Table.SHIPMENT_ITEMS) + " AS s",
            "s.product_detail_id = ? AND s.created_at >= ? AND s.voided_at IS NULL")
        + " + "
        + sum(
            "GREATEST(i.quantity - i.refunded - COALESCE(i.shipped, 0) + " + returned + ", 0)",
            itemsOfOrders(),
            "i.product_detail_id = ? AND o.status IN ('PLACED', 'PAID', 'CANCELLED') AND o.shipped_at >= ?");
  }

  String adjusted() {
    return adjustments(
        "a.shelf_units",
        "(a.shelf_units < 0 AND a.order_id IS NULL OR a.shelf_units > 0 AND a.created_at > ?)");
  }

  String writtenOff() {
    return adjustments("-a.shelf_units", "a.shelf_units < 0 AND a.order_id IS NOT NULL");
  }

  private String adjustments(String units, String condition) {
    return sum(
        units,
        names.apply(Table.STOCK_ADJUSTMENTS) + " AS a",
        "a.product_detail_id = ? AND a.created_at >= ? AND " + condition);
  }

  private String itemsOfOrders() {
    return names.apply(Table.ORDERS)
        + " AS o"
        + syntax.joinClause(names.apply(Table.ORDER_ITEMS), "i", "order_id", "o.id");
  }

  private String sum(String units, String from, String where) {
    return "(SELECT COALESCE(SUM(%s), 0) FROM %s WHERE %s%s)".formatted(units, from, where, lock);
  }
}
