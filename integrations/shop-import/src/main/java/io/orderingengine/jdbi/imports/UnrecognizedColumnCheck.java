package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.ColumnSampler.Example;
import io.orderingengine.jdbi.imports.ImportProblem.Cause;
import io.orderingengine.jdbi.imports.KnownColumn.ValueType;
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
 * Asks the user about unrecognized source columns, because they may record money, a deletion, an
 * expiry, a refund or a shipment. The import knows only a few column names and languages, so it
 * reports every column unless its name or content is clearly harmless. Content is harmless if it is
 * empty, constant, or equal to a sum of copied amounts. {@link OmittedColumnCheck} handles the
 * columns that a custom SELECT omits.
 */
record UnrecognizedColumnCheck(SourceTables tables, FindingCollector findings, Handle handle) {
  /**
   * The descriptions of the engine's columns. The report shows them when it suggests matches for an
   * unrecognized column.
   */
  private static final Map<String, List<String>> MEANINGS = WordList.read("meanings.txt");

  void run() {
    for (Table<?> table : tables.all()) {
      SourceTable old = Objects.requireNonNull(tables.tables().get(table));
      Stream<SourceColumn> unknown =
          old.unrecognized().stream().filter(column -> !tables.isUsedByCustomSelect(old, column));
      Map<SourceColumn, Example> examples = withExamples(unknown, column -> example(old, column));
      add(ImportProblem.UNREAD_COLUMN.of(old.title(), solution(old, examples)), old, examples);
      SourceTable whole = tables.sources().get(table);
      if (whole != null) {
        var omitted = new OmittedColumnCheck(old, whole, handle);
        examples = withExamples(tables.omitted(old, whole), omitted::example);
        String constant = "Table." + SourceTable.constant(table);
        add(ImportProblem.LEFT_OUT.of(constant, solution(old, examples)), old, examples);
      }
    }
    if (tables.has(Table.ORDERS)) {
      tables.names().forEach((name, all) -> all.forEach(table -> checkTable(name, table)));
    }
  }

  /** Returns the columns to ask the user about, each with a sample value. */
  private static Map<SourceColumn, Example> withExamples(
      Stream<SourceColumn> columns, Function<SourceColumn, Optional<Example>> example) {
    Map<SourceColumn, Example> examples = new LinkedHashMap<>();
    for (SourceColumn column : columns.toList()) {
      try {
        example.apply(column).ifPresent(found -> examples.put(column, found));
      } catch (JdbiException notComparable) {
        if (column.isNumber()) {
          examples.put(column, new Example(null, "?"));
        }
      }
    }
    return examples;
  }

  private String solution(SourceTable table, Map<SourceColumn, Example> columns) {
    String targets = possible(table, columns);
    if (targets.isEmpty()) {
      return "the engine has no such column, so keep the data in your own table, and say "
          + ignore(table, columns);
    }
    return "%s with %s; or %s"
        .formatted(
            table.howToSelect(
                names(column -> column.suggested() + " AS …", columns), tables.database()),
            targets,
            ignore(table, columns));
  }

  private void add(Cause cause, SourceTable table, Map<SourceColumn, Example> examples) {
    examples.forEach(
        (column, found) -> {
          String value = column.name() + " = " + found.value();
          if (found.id() == null) {
            findings.add(cause, "table " + table.title(), value, 0);
          } else {
            findings.add(cause, table.table(), found.id(), value);
          }
        });
  }

  private static String names(
      Function<SourceColumn, String> format, Map<SourceColumn, Example> columns) {
    return columns.keySet().stream().map(format).collect(Collectors.joining(", "));
  }

  private static String ignore(SourceTable table, Map<SourceColumn, Example> columns) {
    return "ignore(Table.%s, %s)"
        .formatted(
            SourceTable.constant(table.table()),
            names(column -> '"' + column.name() + '"', columns));
  }

  /**
   * Lists the engine's columns that the given source columns could correspond to. Omits columns
   * that the table already has under the engine's name.
   */
  private static String possible(SourceTable table, Map<SourceColumn, Example> columns) {
    return KnownColumn.of(table.table()).stream()
        .filter(known -> !table.hasExactName(known) && MEANINGS.containsKey(known.name()))
        .filter(
            known ->
                columns.entrySet().stream()
                    .anyMatch(each -> each.getKey().isLike(known.type(), each.getValue().value())))
        .map(known -> offer(known, table.sourceColumn(known.name())))
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the text with which the import report suggests an engine column as the match for an
   * unrecognized source column.
   *
   * @param present the source column that is already matched to the engine column, or null
   */
  private static String offer(KnownColumn known, @Nullable SourceColumn present) {
    String meaning = String.join(" ", Objects.requireNonNull(MEANINGS.get(known.name())));
    String sum = present == null ? "" : ": " + present.suggested() + " + … AS " + known.name();
    return known.name() + " (" + meaning + sum + ")";
  }

  /**
   * Returns a sample value that shows why the column may matter, or empty if the column is
   * harmless. A column with a suspicious name is reported even if its value is constant.
   */
  private Optional<Example> example(SourceTable table, SourceColumn column) {
    var values = new ColumnSampler(table, column, handle);
    ColumnRelevance relevance = ColumnRelevance.of(table.table(), column);
    if (ColumnRelevance.isInformational(table.table(), column)) {
      return Optional.empty();
    }
    if (column.isNumber() && RemainingQuantityColumns.isRemaining(table.table(), column)) {
      return contradiction(values);
    }
    boolean isUse =
        RemainingQuantityColumns.isConsumed(table.table(), column)
            && !RemainingQuantityColumns.isExplicit(table);
    if (relevance == ColumnRelevance.HARMLESS && !isUse) {
      return Optional.empty();
    }
    if (column.isTime()) {
      return values.first("> '1970-01-02'");
    }
    if (column.isNumber() && ColumnRelevance.has("approving", column.name())) {
      return values.first("= 0");
    }
    if (ColumnRelevance.isEnablingFlag(table.table(), column)) {
      return values.any(value -> !ColumnSampler.isYes(value));
    }
    if (column.isNumber()) {
      return values
          .first("<> 0")
          .filter(found -> relevance == ColumnRelevance.SUSPICIOUS || !isSum(values));
    }
    Optional<Example> any = values.any();
    String value = any.map(Example::value).orElse("").strip();
    if (ColumnSampler.isNumeral(value)
        && RemainingQuantityColumns.isRemaining(table.table(), column)) {
      return any;
    }
    boolean isSignificant =
        (relevance == ColumnRelevance.SUSPICIOUS || isUse) && !ColumnSampler.isNo(value);
    return !isSignificant && values.isConstant() ? Optional.empty() : any;
  }

  /**
   * Returns a sample value from a row in which the column {@code remainder} contradicts the
   * remaining quantity that the import copies. For an issued coupon, that quantity is always 1.
   */
  private static Optional<Example> contradiction(ColumnSampler remainder) {
    SourceColumn counter = RemainingQuantityColumns.quantityColumn(remainder.table());
    return remainder.first(counter == null ? "<> 1" : "<> COALESCE(" + counter.sql() + ", -1)");
  }

  /**
   * Returns whether a numeric column is redundant: in every row, it equals a copied amount or the
   * price of the goods. Returns false if the table has fewer than two rows.
   */
  private boolean isSum(ColumnSampler values) {
    SourceTable table = values.table();
    SourceTable items = tables.tables().get(Table.ORDER_ITEMS);
    boolean hasGoods =
        table.table() == Table.ORDERS && items != null && table.has("id") && isNumeric(items);
    SourceTable read = hasGoods ? withGoods(table, Objects.requireNonNull(items)) : table;
    var compared = new ColumnSampler(read, values.column(), handle);
    Stream<String> sums =
        table.columns().entrySet().stream()
            .filter(each -> each.getKey().type() == ValueType.AMOUNT && each.getValue().isNumber())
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

  /**
   * Returns the orders table with an extra column that holds the total price of each order's goods.
   */
  private static SourceTable withGoods(SourceTable orders, SourceTable items) {
    String rows =
        " FROM (SELECT q.*, g.goods AS import_goods%s LEFT JOIN (SELECT %s AS of_order, SUM(%s) AS goods%s GROUP BY %2$s) g ON g.of_order = %s) q"
            .formatted(
                orders.fromClause(),
                sql(items, "order_id"),
                sum(items),
                items.fromClause(),
                sql(orders, "id"));
    return new SourceTable(
        orders.table(), orders.source(), rows, orders.columns(), orders.unrecognized());
  }

  private static boolean isNumeric(SourceTable items) {
    return Stream.of("unit_price", "quantity")
        .allMatch(name -> Objects.requireNonNull(items.sourceColumn(name)).isNumber());
  }

  private static String sum(SourceTable items) {
    return sql(items, "unit_price") + " * " + sql(items, "quantity");
  }

  private static String sql(SourceTable table, String name) {
    return Objects.requireNonNull(table.sourceColumn(name)).sql();
  }

  /**
   * Reports a blocking problem if a table is not imported but may contain refunds or shipments of
   * orders. Skips the engine's own tables.
   */
  private void checkTable(String name, String table) {
    boolean isRead =
        tables.tables().values().stream()
                .anyMatch(old -> SourceColumn.isIn(table, old.fromClause()))
            || isOfEngine(table.toLowerCase(Locale.ROOT));
    if (isRead || !ColumnRelevance.contains("fates", name) || !referencesOrders(table)) {
      return;
    }
    String quote = tables.database().quote();
    String count = "SELECT COUNT(*) FROM " + quote + table + quote;
    long rows = handle.createQuery(count).mapTo(long.class).one();
    if (rows > 0) {
      findings.add(ImportProblem.UNREAD_TABLE.about(table), "table " + table, rows + " rows", 0);
    }
  }

  /**
   * Returns whether a table has a column that references orders. A lookup table, such as a list of
   * refund reasons, has none.
   */
  private boolean referencesOrders(String table) {
    return handle
        .queryMetadata(data -> data.getColumns(null, null, table, null))
        .map((row, context) -> SourceColumn.toSnakeCase(row.getString("COLUMN_NAME")))
        .stream()
        .anyMatch(
            column ->
                ColumnRelevance.contains("orders", column)
                    && ColumnRelevance.has("numbers", column));
  }

  private boolean isOfEngine(String table) {
    return table.endsWith("refund")
        && tables.names().containsKey(table.replaceFirst("refund$", "schema_version"));
  }
}
