package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes columns that hold a remaining quantity: coupons left to issue, units left to sell,
 * money left to spend, or uses left of an issued coupon. Many shops also store the original total
 * in another column. Importing that total by mistake would make consumed quantities available
 * again.
 */
final class RemainingQuantityColumns {
  /** The columns that can hold each table's remaining quantity, in order of preference. */
  private static final Map<Table<?>, List<String>> COUNTERS =
      Map.of(
          Table.COUPONS, List.of("quantity_left", "quantity"),
          Table.PRODUCT_OPTIONS, List.of("available_stock", "stock"),
          Table.BALANCES, List.of("balance"),
          Table.ISSUED_COUPONS, List.of());

  /** The columns that unambiguously determine each table's remaining quantity. */
  private static final Map<Table<?>, List<String>> EXPLICIT =
      Map.of(
          Table.COUPONS, List.of("quantity_left"),
          Table.PRODUCT_OPTIONS, List.of("available_stock"),
          Table.ISSUED_COUPONS, List.of("status", "used_at", "order_id"));

  private RemainingQuantityColumns() {}

  /** Returns the numeric source column that is copied as the remaining quantity, or null. */
  static @Nullable SourceColumn quantityColumn(SourceTable table) {
    return COUNTERS.getOrDefault(table.table(), List.of()).stream()
        .filter(table::has)
        .findFirst()
        .map(table::sourceColumn)
        .filter(SourceColumn::isNumber)
        .orElse(null);
  }

  /**
   * Returns whether the table has a column that unambiguously determines the remaining quantity.
   */
  static boolean isExplicit(SourceTable table) {
    return EXPLICIT.getOrDefault(table.table(), List.of()).stream().anyMatch(table::has);
  }

  /**
   * Returns whether a column's name suggests a remaining quantity. In such a column, 0 is a
   * meaningful value.
   */
  static boolean isRemaining(Table<?> table, SourceColumn column) {
    String name = column.name();
    return COUNTERS.containsKey(table)
        && isCount(column)
        && (table == Table.ISSUED_COUPONS
            || ColumnRelevance.of(table, column) != ColumnRelevance.HARMLESS)
        && !(ColumnRelevance.isEnablingFlag(table, column)
            && ColumnRelevance.has("approving", name))
        && (ColumnRelevance.has("remaining", name)
            || ColumnRelevance.contains("remaining.parts", name)
            || ColumnRelevance.has(table.name() + ".remaining", name));
  }

  /** Returns whether a column's name suggests a quantity that was issued, used or reserved. */
  static boolean isConsumed(Table<?> table, SourceColumn column) {
    return (isCount(column) || column.isFlag())
        && ColumnRelevance.matches(table.name() + ".consumed", column.name());
  }

  private static boolean isCount(SourceColumn column) {
    return (column.isNumber() || column.isText())
        && !ColumnRelevance.has("uncounted", column.name());
  }
}
