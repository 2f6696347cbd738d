package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.KnownColumn.Meaning;
import io.orderingengine.jdbi.imports.Problem.Cause;
import io.orderingengine.spi.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Asks about unknown columns that may affect money, a deletion, an expiry, a refund or a shipment.
 * The import recognizes few names and languages, so it asks about a column unless its name or its
 * content shows that it is harmless: it is empty, has the same value in every row, or equals a sum
 * of copied amounts.
 */
record UnreadColumns(OldTables tables, Findings findings, Handle handle) {
  private static final Pattern NO = Pattern.compile("(?i)[\\s\\x00]*|0|b'0'|f|false|n|no|none");

  /** Descriptions of the model's columns, shown to users who have to choose one. */
  private static final Map<String, List<String>> MEANINGS = WordList.read("meanings.txt");

  /** A sample value of a column, with the id of its row. */
  private record Example(long id, String value) {}

  void ask() {
    for (Table<?> table : tables.all()) {
      OldTable old = Objects.requireNonNull(tables.tables().get(table));
      Map<ShopColumn, Example> telling = telling(old, column -> !tables.isAnswered(old, column));
      String selected = names("%s AS …", telling);
      String solution =
          "%s with %s; or %s"
              .formatted(old.howToSelect(selected), possible(old, telling), ignore(old, telling));
      add(Problem.UNREAD_COLUMN.of(old.title(), solution), old, telling);
    }
    for (OldTable table : tables.leftOut()) {
      Map<ShopColumn, Example> telling =
          telling(table, column -> !tables.isAnswered(table, column));
      String constant = "Table." + OldTable.constant(table.table());
      add(
          Problem.LEFT_OUT.of(constant, names("%s", telling), ignore(table, telling)),
          table,
          telling);
    }
    if (tables.has(Table.ORDERS)) {
      tables.names().forEach((name, all) -> all.forEach(table -> askTable(name, table)));
    }
  }

  private Map<ShopColumn, Example> telling(OldTable table, Predicate<ShopColumn> isOpen) {
    Map<ShopColumn, Example> telling = new LinkedHashMap<>();
    table.others().stream()
        .filter(isOpen)
        .forEach(column -> example(table, column).ifPresent(found -> telling.put(column, found)));
    return telling;
  }

  private void add(Cause cause, OldTable table, Map<ShopColumn, Example> telling) {
    telling.forEach(
        (column, found) ->
            findings.add(cause, table.table(), found.id(), column.name() + " = " + found.value()));
  }

  private static String names(String format, Map<ShopColumn, Example> columns) {
    return columns.keySet().stream()
        .map(column -> format.formatted(column.name()))
        .collect(Collectors.joining(", "));
  }

  private static String ignore(OldTable table, Map<ShopColumn, Example> columns) {
    return "ignore(Table.%s, %s)"
        .formatted(OldTable.constant(table.table()), names("\"%s\"", columns));
  }

  /** Lists the model's columns that these could be, except those the table already has by name. */
  private static String possible(OldTable table, Map<ShopColumn, Example> columns) {
    return KnownColumn.of(table.table()).stream()
        .filter(known -> !table.says(known) && MEANINGS.containsKey(known.name()))
        .filter(
            known ->
                columns.entrySet().stream()
                    .anyMatch(each -> each.getKey().isLike(known.type(), each.getValue().value())))
        .map(known -> offer(known, table.shopColumn(known.name())))
        .collect(Collectors.joining(", "));
  }

  /**
   * @param present the shop's column that currently fills this role and would be replaced, or null
   */
  private static String offer(KnownColumn known, @Nullable ShopColumn present) {
    String meaning = String.join(" ", Objects.requireNonNull(MEANINGS.get(known.name())));
    String sum = present == null ? "" : ": " + present.name() + " + … AS " + known.name();
    return known.name() + " (" + meaning + sum + ")";
  }

  /**
   * Looks for a value that is worth asking about. If the column's name is doubtful, even a value
   * that is the same in all rows counts.
   */
  private Optional<Example> example(OldTable table, ShopColumn column) {
    ColumnWords words = ColumnWords.of(table.table(), column);
    if (words == ColumnWords.HARMLESS) {
      return Optional.empty();
    }
    try {
      if (column.isNumber()) {
        boolean isApproval = ColumnWords.has("approving", column.name());
        return first(table, column, column.sql() + (isApproval ? " = 0" : " <> 0"))
            .filter(found -> words == ColumnWords.DOUBTFUL || !isSum(table, column));
      }
      if (column.isTime()) {
        return first(table, column, column.sql() + " > '1970-01-02'");
      }
      Optional<Example> any = first(table, column, given(column) + " IS NOT NULL");
      boolean isNo = any.isPresent() && NO.matcher(any.get().value()).matches();
      return isSame(table, column) && (isNo || words != ColumnWords.DOUBTFUL)
          ? Optional.empty()
          : any;
    } catch (JdbiException notComparable) {
      return column.isNumber() ? Optional.of(new Example(0, "?")) : Optional.empty();
    }
  }

  private Optional<Example> first(OldTable table, ShopColumn column, String condition) {
    ShopColumn own = table.shopColumn("id");
    String id = own != null && own.isNumber() ? own.sql() : "0";
    return handle
        .createQuery("SELECT " + id + ", " + column.sql() + table.rows() + " WHERE " + condition)
        .setMaxRows(1)
        .map((row, context) -> new Example(row.getLong(1), String.valueOf(row.getString(2))))
        .findFirst();
  }

  /**
   * Whether a numeric column equals a copied amount, or the price of the goods, in every row. The
   * table must have several rows.
   */
  private boolean isSum(OldTable table, ShopColumn column) {
    OldTable items = tables.tables().get(Table.ORDER_ITEMS);
    boolean hasGoods =
        table.table() == Table.ORDERS && items != null && table.has("id") && isNumeric(items);
    OldTable read = hasGoods ? withGoods(table, Objects.requireNonNull(items)) : table;
    Stream<String> sums =
        table.columns().entrySet().stream()
            .filter(each -> each.getKey().type() == Meaning.AMOUNT && each.getValue().isNumber())
            .map(each -> each.getValue().sql());
    if (hasGoods) {
      String discount = table.has("discount_amount") ? sql(table, "discount_amount") : "0";
      sums = Stream.concat(sums, Stream.of("q.import_goods", "q.import_goods - " + discount));
    } else if (table.table() == Table.ORDER_ITEMS && isNumeric(table)) {
      sums = Stream.concat(sums, Stream.of(sum(table)));
    }
    return hasSeveralRows(table)
        && sums.anyMatch(
            sum -> first(read, column, column.sql() + " <> COALESCE(" + sum + ", 0)").isEmpty());
  }

  /** Returns the orders with an extra column for the price of their goods. */
  private static OldTable withGoods(OldTable orders, OldTable items) {
    String rows =
        " FROM (SELECT q.*, g.goods AS import_goods%s LEFT JOIN (SELECT %s AS of_order, SUM(%s) AS goods%s GROUP BY %2$s) g ON g.of_order = %s) q"
            .formatted(
                orders.rows(), sql(items, "order_id"), sum(items), items.rows(), sql(orders, "id"));
    return new OldTable(orders.table(), orders.source(), rows, orders.columns(), orders.others());
  }

  private static boolean isNumeric(OldTable items) {
    return Stream.of("unit_price", "quantity")
        .allMatch(name -> Objects.requireNonNull(items.shopColumn(name)).isNumber());
  }

  private static String sum(OldTable items) {
    return sql(items, "unit_price") + " * " + sql(items, "quantity");
  }

  private static String sql(OldTable table, String name) {
    return Objects.requireNonNull(table.shopColumn(name)).sql();
  }

  private boolean hasSeveralRows(OldTable table) {
    String two = "SELECT 1" + table.rows();
    return handle.createQuery(two).setMaxRows(2).mapTo(int.class).list().size() > 1;
  }

  /** The text or flag of a column, or NULL if it is empty. */
  private static String given(ShopColumn column) {
    return column.isFlag() ? column.sql() : "NULLIF(CAST(" + column.sql() + " AS CHAR(250)), '')";
  }

  /** Whether the table has several rows, and all have the same text or flag in this column. */
  private boolean isSame(OldTable table, ShopColumn column) {
    String kinds =
        "SELECT COUNT(DISTINCT %1$s) + CASE WHEN COUNT(%1$s) < COUNT(*) THEN 1 ELSE 0 END%2$s"
            .formatted(given(column), table.rows());
    return hasSeveralRows(table) && handle.createQuery(kinds).mapTo(int.class).one() < 2;
  }

  /**
   * Asks about an unread table that may record what happened to orders. Skips the engine's tables.
   */
  private void askTable(String name, String table) {
    boolean isRead =
        tables.tables().values().stream().anyMatch(old -> ShopColumn.isIn(table, old.rows()))
            || isOfEngine(table.toLowerCase(Locale.ROOT));
    if (isRead || !ColumnWords.contains("fates", name) || !namesOrders(table)) {
      return;
    }
    String quote = tables.database().quote();
    String count = "SELECT COUNT(*) FROM " + quote + table + quote;
    long rows = handle.createQuery(count).mapTo(long.class).one();
    if (rows > 0) {
      findings.add(Problem.UNREAD_TABLE.about(table), "table " + table, rows + " rows", 0);
    }
  }

  /** Whether a table has a column that refers to orders, unlike a lookup table of reasons. */
  private boolean namesOrders(String table) {
    return handle
        .queryMetadata(data -> data.getColumns(null, null, table, null))
        .map((row, context) -> ShopColumn.words(row.getString("COLUMN_NAME")))
        .stream()
        .anyMatch(
            column -> ColumnWords.contains("orders", column) && ColumnWords.has("numbers", column));
  }

  private boolean isOfEngine(String table) {
    return table.endsWith("refund")
        && tables.names().containsKey(table.replaceFirst("refund$", "schema_version"));
  }
}
