package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a row has left: coupons to issue, units to sell, money to spend, or the use of an issued
 * coupon. Many shops store a total, and beside it the remainder or the consumed part. Copying the
 * total would restore what was consumed.
 */
final class Remainder {
  /** The columns from which the import reads the remainder, the preferred one first. */
  private static final Map<Table<?>, List<String>> COUNTERS =
      Map.of(
          Table.COUPONS, List.of("quantity_left", "quantity"),
          Table.PRODUCT_OPTIONS, List.of("available_stock", "stock"),
          Table.BALANCES, List.of("balance"),
          Table.ISSUED_COUPONS, List.of());

  /** The columns that state the remainder unambiguously. */
  private static final Map<Table<?>, List<String>> EXPLICIT =
      Map.of(
          Table.COUPONS, List.of("quantity_left"),
          Table.PRODUCT_OPTIONS, List.of("available_stock"),
          Table.ISSUED_COUPONS, List.of("status", "used_at", "order_id"));

  private Remainder() {}

  /** Returns the numeric column that is copied as the remainder, or null. */
  static @Nullable ShopColumn counter(OldTable table) {
    return COUNTERS.getOrDefault(table.table(), List.of()).stream()
        .filter(table::has)
        .findFirst()
        .map(table::shopColumn)
        .filter(ShopColumn::isNumber)
        .orElse(null);
  }

  /** Whether a table has a column that states the remainder unambiguously. */
  static boolean isExplicit(OldTable table) {
    return EXPLICIT.getOrDefault(table.table(), List.of()).stream().anyMatch(table::has);
  }

  /** Whether a column's name suggests a remainder, for which 0 is not an empty value. */
  static boolean isLeft(Table<?> table, ShopColumn column) {
    String name = column.name();
    return COUNTERS.containsKey(table)
        && isCount(column)
        && (table == Table.ISSUED_COUPONS || ColumnWords.of(table, column) != ColumnWords.HARMLESS)
        && !(ColumnWords.isSwitch(table, column) && ColumnWords.has("approving", name))
        && (ColumnWords.has("remaining", name)
            || ColumnWords.contains("remaining.parts", name)
            || ColumnWords.has(table.name() + ".remaining", name));
  }

  /** Whether a column's name suggests the part that was issued, used or reserved. */
  static boolean isConsumed(Table<?> table, ShopColumn column) {
    return (isCount(column) || column.isFlag())
        && ColumnWords.matches(table.name() + ".consumed", column.name());
  }

  private static boolean isCount(ShopColumn column) {
    return (column.isNumber() || column.isText()) && !ColumnWords.has("uncounted", column.name());
  }
}
