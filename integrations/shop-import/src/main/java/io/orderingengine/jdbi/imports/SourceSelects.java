package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.KnownColumn.ValueType;
import io.orderingengine.spi.Table;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the SELECTs that read the source shop's rows under the engine's column names. Text ids,
 * such as UUIDs, are replaced with sequential numbers in sort order, and the original values become
 * external ids.
 */
record SourceSelects(SourceDialect database, Map<Table<?>, SourceTable> tables) {
  /** Precedes the name of a column that holds a text id as the source shop has it, for findings. */
  static final String OLD = "old_";

  /** Maps each foreign key column to the table that it references. */
  private static final Map<String, Table<?>> REFERENCED_TABLES =
      Map.of(
          "user_id", Table.USERS,
          "balance_id", Table.BALANCES,
          "coupon_id", Table.COUPONS,
          "issued_coupon_id", Table.ISSUED_COUPONS,
          "product_id", Table.PRODUCTS,
          "product_detail_id", Table.PRODUCT_OPTIONS,
          "order_id", Table.ORDERS);

  /**
   * Returns the name of an id column that cannot be converted to numbers, or null if there is none.
   * A column cannot be converted if it holds text ids and the referenced table is not imported.
   */
  @Nullable String unconvertibleIdColumn(SourceTable table) {
    return table.columns().entrySet().stream()
        .filter(each -> each.getKey().type() == ValueType.ID && !each.getValue().isNumber())
        .filter(each -> referred(table, each.getKey()) == null)
        .map(each -> each.getValue().name())
        .findFirst()
        .orElse(null);
  }

  private @Nullable SourceTable referred(SourceTable table, KnownColumn id) {
    Table<?> other = id.name().equals("id") ? table.table() : REFERENCED_TABLES.get(id.name());
    SourceTable found = other == null ? null : tables.get(other);
    return found == null || found.sourceColumn("id") == null ? null : found;
  }

  /** Returns the SELECT for a table, or null if the source shop has no such table. */
  @Nullable String of(Table<?> table) {
    SourceTable old = tables.get(table);
    if (old == null) {
      return null;
    }
    String coupons = table == Table.ORDERS ? coupons(old) : null;
    return coupons == null ? numbered(old) : withCoupons(numbered(old), coupons);
  }

  private String numbered(SourceTable table) {
    Map<String, String> columns = new LinkedHashMap<>();
    StringBuilder from = new StringBuilder(table.fromClause());
    table
        .columns()
        .forEach(
            (known, shop) -> {
              if (known.type() != ValueType.ID || shop.isNumber()) {
                columns.putIfAbsent(known.name(), shop.sql());
                return;
              }
              String numbers = "n" + columns.size();
              from.append(numbers(Objects.requireNonNull(referred(table, known)), shop, numbers));
              columns.put(known.name(), numbers + ".number");
              if (known.name().equals("id")
                  && KnownColumn.byName(table.table()).containsKey("external_id")) {
                columns.put("external_id", shop.idSql());
              }
              if (known.name().equals("id") || known.name().equals("issued_coupon_id")) {
                columns.put(OLD + known.name(), shop.idSql());
              }
            });
    return columns.entrySet().stream()
        .map(each -> each.getValue() + " AS " + each.getKey())
        .collect(Collectors.joining(", ", "SELECT ", from));
  }

  private static String numbers(SourceTable other, SourceColumn id, String alias) {
    String otherId = Objects.requireNonNull(other.sourceColumn("id")).sql();
    return " LEFT JOIN (SELECT %1$s AS old, ROW_NUMBER() OVER (ORDER BY %1$s) AS number%2$s) %3$s ON %3$s.old = %4$s"
        .formatted(otherId, other.fromClause(), alias, id.sql());
  }

  /**
   * Returns the column on which to join orders to issued coupons. Returns null if the orders
   * already have an {@code issued_coupon_id}, or if no join is possible.
   */
  private @Nullable String coupons(SourceTable orders) {
    SourceTable issued = tables.get(Table.ISSUED_COUPONS);
    if (issued == null || orders.has("issued_coupon_id")) {
      return null;
    }
    return issued.has("order_id") ? "order_id" : orders.has("coupon_id") ? "coupon_id" : null;
  }

  /** Returns whether the source shop links orders to issued coupons. */
  boolean ordersHaveCoupons() {
    SourceTable orders = tables.get(Table.ORDERS);
    return orders != null && (orders.has("issued_coupon_id") || coupons(orders) != null);
  }

  /**
   * Adds the column {@code issued_coupon_id} to the orders query. If {@code by} is "order_id",
   * orders are joined to issued coupons on the order id. Otherwise they are joined on the coupon id
   * and user id.
   */
  private String withCoupons(String orders, String by) {
    boolean isNamed = by.equals("order_id");
    SourceColumn id = Objects.requireNonNull(tables.get(Table.ISSUED_COUPONS)).sourceColumn("id");
    boolean hasTextIds = id != null && !id.isNumber();
    return "SELECT o.*, c.issued AS issued_coupon_id%5$s FROM (%1$s) o LEFT JOIN (SELECT i.%2$s, MIN(i.id) AS issued%6$s FROM (%3$s) i GROUP BY i.%2$s) c ON %4$s"
        .formatted(
            orders,
            isNamed ? "order_id" : "coupon_id, i.user_id",
            of(Table.ISSUED_COUPONS),
            isNamed ? "c.order_id = o.id" : "c.coupon_id = o.coupon_id AND c.user_id = o.user_id",
            hasTextIds ? ", c.old_id AS old_issued_coupon_id" : "",
            hasTextIds ? ", MIN(i.old_id) AS old_id" : "");
  }
}
