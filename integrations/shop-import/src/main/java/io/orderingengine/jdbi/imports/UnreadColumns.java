package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.ColumnValues.Example;
import io.orderingengine.jdbi.imports.KnownColumn.Meaning;
import io.orderingengine.jdbi.imports.Problem.Cause;
import io.orderingengine.spi.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Asks about unknown columns that may affect money, a deletion, an expiry, a refund or a shipment.
 * The import recognizes few names and languages, so it asks about a column unless its name or its
 * content shows that it is harmless: it is empty, has the same value in every row, or equals a sum
 * of copied amounts. {@link OmittedColumns} judges the columns that a given SELECT omits.
 */
record UnreadColumns(OldTables tables, Findings findings, Handle handle) {
  /** Descriptions of the model's columns, shown to users who have to choose one. */
  private static final Map<String, List<String>> MEANINGS = WordList.read("meanings.txt");

  void ask() {
    for (Table<?> table : tables.all()) {
      OldTable old = Objects.requireNonNull(tables.tables().get(table));
      Stream<ShopColumn> unknown =
          old.others().stream().filter(column -> !tables.isAnswered(old, column));
      Map<ShopColumn, Example> telling = telling(unknown, column -> example(old, column));
      add(Problem.UNREAD_COLUMN.of(old.title(), solution(old, telling)), old, telling);
      OldTable whole = tables.sources().get(table);
      if (whole != null) {
        var omitted = new OmittedColumns(old, whole, handle);
        telling = telling(tables.omitted(old, whole), omitted::example);
        String constant = "Table." + OldTable.constant(table);
        add(Problem.LEFT_OUT.of(constant, solution(old, telling)), old, telling);
      }
    }
    if (tables.has(Table.ORDERS)) {
      tables.names().forEach((name, all) -> all.forEach(table -> askTable(name, table)));
    }
  }

  /** Returns the columns that have an example, which is a value that is worth a question. */
  private static Map<ShopColumn, Example> telling(
      Stream<ShopColumn> columns, Function<ShopColumn, Optional<Example>> example) {
    Map<ShopColumn, Example> telling = new LinkedHashMap<>();
    for (ShopColumn column : columns.toList()) {
      try {
        example.apply(column).ifPresent(found -> telling.put(column, found));
      } catch (JdbiException notComparable) {
        if (column.isNumber()) {
          telling.put(column, new Example(0, "?"));
        }
      }
    }
    return telling;
  }

  private String solution(OldTable table, Map<ShopColumn, Example> columns) {
    return "%s with %s; or %s"
        .formatted(
            table.howToSelect(
                names(column -> column.suggested() + " AS …", columns), tables.database()),
            possible(table, columns),
            ignore(table, columns));
  }

  private void add(Cause cause, OldTable table, Map<ShopColumn, Example> telling) {
    telling.forEach(
        (column, found) ->
            findings.add(cause, table.table(), found.id(), column.name() + " = " + found.value()));
  }

  private static String names(
      Function<ShopColumn, String> format, Map<ShopColumn, Example> columns) {
    return columns.keySet().stream().map(format).collect(Collectors.joining(", "));
  }

  private static String ignore(OldTable table, Map<ShopColumn, Example> columns) {
    return "ignore(Table.%s, %s)"
        .formatted(
            OldTable.constant(table.table()), names(column -> '"' + column.name() + '"', columns));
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
    String sum = present == null ? "" : ": " + present.suggested() + " + … AS " + known.name();
    return known.name() + " (" + meaning + sum + ")";
  }

  /**
   * Looks for a value that is worth asking about. If the column's name is doubtful, even a value
   * that is the same in all rows counts.
   */
  private Optional<Example> example(OldTable table, ShopColumn column) {
    var values = new ColumnValues(table, column, handle);
    ColumnWords words = ColumnWords.of(table.table(), column);
    if (ColumnWords.isLabel(table.table(), column)) {
      return Optional.empty();
    }
    if (column.isNumber() && Remainder.isLeft(table.table(), column)) {
      return contradiction(values);
    }
    boolean isUse = Remainder.isConsumed(table.table(), column) && !Remainder.isExplicit(table);
    if (words == ColumnWords.HARMLESS && !isUse) {
      return Optional.empty();
    }
    if (column.isTime()) {
      return values.first("> '1970-01-02'");
    }
    if (column.isNumber() && ColumnWords.has("approving", column.name())) {
      return values.first("= 0");
    }
    if (ColumnWords.isSwitch(table.table(), column)) {
      return values.any(value -> !ColumnValues.isYes(value));
    }
    if (column.isNumber()) {
      return values.first("<> 0").filter(found -> words == ColumnWords.DOUBTFUL || !isSum(values));
    }
    Optional<Example> any = values.any();
    String value = any.map(Example::value).orElse("").strip();
    if (ColumnValues.isNumeral(value) && Remainder.isLeft(table.table(), column)) {
      return any;
    }
    boolean isTelling = (words == ColumnWords.DOUBTFUL || isUse) && !ColumnValues.isNo(value);
    return !isTelling && values.isConstant() ? Optional.empty() : any;
  }

  /** Returns a remainder that differs from the copied one. An issued coupon has one use. */
  private static Optional<Example> contradiction(ColumnValues remainder) {
    ShopColumn counter = Remainder.counter(remainder.table());
    return remainder.first(counter == null ? "<> 1" : "<> COALESCE(" + counter.sql() + ", -1)");
  }

  /**
   * Whether a numeric column equals a copied amount, or the price of the goods, in every row. The
   * table must have several rows.
   */
  private boolean isSum(ColumnValues values) {
    OldTable table = values.table();
    OldTable items = tables.tables().get(Table.ORDER_ITEMS);
    boolean hasGoods =
        table.table() == Table.ORDERS && items != null && table.has("id") && isNumeric(items);
    OldTable read = hasGoods ? withGoods(table, Objects.requireNonNull(items)) : table;
    var compared = new ColumnValues(read, values.column(), handle);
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
    return values.hasSeveralRows()
        && sums.anyMatch(sum -> compared.first("<> COALESCE(" + sum + ", 0)").isEmpty());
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
