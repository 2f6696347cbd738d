package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The source shop's tables, found by their conventional names or supplied as custom SELECTs.
 *
 * @param names all table names in the source database, grouped by singular form
 * @param sources the underlying table of each custom SELECT, with all its columns
 * @param ignored the columns that are excluded from the import
 */
record SourceTables(
    SourceDialect database,
    Map<Table<?>, SourceTable> tables,
    Map<String, List<String>> names,
    Map<Table<?>, SourceTable> sources,
    Map<Table<?>, Set<String>> ignored) {
  /** The largest id allowed. Larger ids would leave no room for new ones. */
  private static final BigDecimal LARGEST_ID = BigDecimal.valueOf(Long.MAX_VALUE / 4);

  /**
   * A table's row count and highest id.
   *
   * @param largestId the highest value in any of the table's id columns
   */
  record TableSize(long rows, long largestId) {}

  /**
   * Inspects the custom SELECTs, and finds the other tables by name.
   *
   * @param given the custom SELECT for each table, or "" if the table is excluded
   * @param ignored the columns to exclude
   * @throws IllegalArgumentException if a table or column is missing, or a name is ambiguous
   */
  static SourceTables of(
      Handle handle, Map<Table<?>, String> given, Map<Table<?>, Set<String>> ignored) {
    var database = SourceDialect.of(handle);
    Map<String, List<String>> names = names(handle);
    Map<Table<?>, SourceTable> tables = new HashMap<>();
    Map<Table<?>, SourceTable> sources = new HashMap<>();
    List<String> missing = new ArrayList<>();
    List<IllegalArgumentException> failures = new ArrayList<>();
    for (Table<?> table : SourceTable.all().toList()) {
      String select = given.get(table);
      List<String> found = names.getOrDefault(singular(table.name()), List.of());
      try {
        if (select == null && found.size() != 1) {
          missing.add(found.isEmpty() ? table.name() : table + " (or which of " + found + "?)");
        } else if (select == null) {
          tables.put(table, SourceTable.named(table, found.get(0), database, handle));
        } else if (!select.isEmpty()) {
          SourceTable selected = SourceTable.of(table, null, select, database, handle);
          tables.put(table, selected);
          String main = selected.mainSource();
          names.getOrDefault(singular(main), List.of()).stream()
              .filter(main::equalsIgnoreCase)
              .findFirst()
              .ifPresent(
                  name -> sources.put(table, SourceTable.named(table, name, database, handle)));
        }
      } catch (IllegalArgumentException unreadable) {
        failures.add(unreadable);
      }
    }
    tables.replaceAll((table, old) -> old.without(ignored.getOrDefault(table, Set.of())));
    var all = new SourceTables(database, tables, names, sources, ignored);
    all.removeOrphans();
    all.requireComplete(missing, failures);
    return all;
  }

  /** Returns the table names in the connection's schema, grouped by singular form. */
  private static Map<String, List<String>> names(Handle handle) {
    return handle
        .queryMetadata(
            data ->
                data.getTables(
                    data.getConnection().getCatalog(), data.getConnection().getSchema(), "%", null))
        .map((row, context) -> Map.entry(row.getString("TABLE_NAME"), type(row)))
        .filter(table -> table.getValue().matches("(BASE |PARTITIONED )?TABLE"))
        .map(Map.Entry::getKey)
        .collect(Collectors.groupingBy(SourceTables::singular));
  }

  private static String type(ResultSet table) throws SQLException {
    return Objects.requireNonNullElse(table.getString("TABLE_TYPE"), "");
  }

  private static String singular(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return lower.endsWith("ies")
        ? lower.substring(0, lower.length() - 3) + "y"
        : lower.endsWith("s") ? lower.substring(0, lower.length() - 1) : lower;
  }

  /** Removes child tables whose parent table is not imported. */
  private void removeOrphans() {
    if (!has(Table.ORDERS)) {
      tables.remove(Table.ORDER_ITEMS);
      tables.remove(Table.PAYMENTS);
    }
    if (!has(Table.BALANCES)) {
      tables.remove(Table.BALANCE_HISTORIES);
    }
  }

  /**
   * Throws a single exception that lists all missing tables, failing SELECTs and missing columns,
   * if there are any.
   */
  private void requireComplete(List<String> missing, List<IllegalArgumentException> failures) {
    List<String> problems = new ArrayList<>();
    if (!missing.isEmpty()) {
      problems.add(
          "the database has no table for %s: say where the rows are, with select(Table.…, \"SELECT …\"), or that there are none, with without(Table.…)"
              .formatted(String.join(", ", missing)));
    }
    failures.forEach(failure -> problems.add(String.valueOf(failure.getMessage())));
    List<String> columns = missingColumns(missing.isEmpty() && failures.isEmpty());
    if (!columns.isEmpty()) {
      problems.add("columns are missing: say which they are.\n  " + String.join("\n  ", columns));
    }
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(
          String.join("\n", problems), failures.isEmpty() ? null : failures.get(0).getCause());
    }
  }

  /**
   * Describes the missing columns, and the text ids that cannot be converted to numbers.
   *
   * @param hasAllTables whether all required tables were found; if not, text ids are not checked
   */
  private List<String> missingColumns(boolean hasAllTables) {
    List<String> problems = new ArrayList<>();
    for (Table<?> table : all()) {
      SourceTable old = Objects.requireNonNull(tables.get(table));
      String missing = old.missingColumnsHint(database);
      String text = selects().unconvertibleIdColumn(old);
      if (missing != null) {
        problems.add(old.title() + ": " + missing);
      } else if (text != null && hasAllTables) {
        problems.add(old.title() + ": " + text + " is not a number, and its table is not copied");
      }
    }
    boolean hasOwner =
        has(Table.BALANCE_HISTORIES, "user_id")
            || (has(Table.BALANCE_HISTORIES, "balance_id") && has(Table.BALANCES, "id"));
    if (has(Table.BALANCE_HISTORIES) && !hasOwner) {
      problems.add(
          "balance_history has no column user_id, and no balance_id with the id of a balance:"
              + " select one of them");
    }
    return problems;
  }

  /** Returns the engine's tables for which the source shop has data to import. */
  List<Table<?>> all() {
    return SourceTable.all().filter(this::has).toList();
  }

  boolean has(Table<?> table) {
    return tables.containsKey(table);
  }

  boolean has(Table<?> table, String column) {
    SourceTable found = tables.get(table);
    return found != null && found.has(column);
  }

  /** Returns a builder for the SELECTs that read these tables. */
  SourceSelects selects() {
    return new SourceSelects(database, tables);
  }

  /** Returns the SELECT for a table, or null if the source shop has no such table. */
  @Nullable String select(Table<?> table) {
    return selects().of(table);
  }

  /** Returns whether a table's ids are not numeric, such as UUIDs. */
  boolean hasTextIds(Table<?> table) {
    SourceColumn id = Objects.requireNonNull(tables.get(table)).sourceColumn("id");
    return id != null && !id.isNumber();
  }

  /** Returns the names of a table's id columns: {@code id} first, then the foreign keys. */
  List<String> ids(Table<?> table) {
    return Objects.requireNonNull(tables.get(table)).columns().keySet().stream()
        .filter(column -> column.type() == KnownColumn.ValueType.ID)
        .map(KnownColumn::name)
        .sorted(Comparator.comparing(id -> !id.equals("id")))
        .toList();
  }

  /** Queries a source table's row count and highest id. */
  TableSize size(Table<?> table, Handle handle) {
    List<String> ids = ids(table);
    String largest = ids.stream().map(id -> ", MAX(t." + id + ")").collect(Collectors.joining());
    return handle
        .createQuery("SELECT COUNT(*)" + largest + " FROM (" + select(table) + ") t")
        .map(
            (row, context) -> {
              long last = 0;
              for (int i : IntStream.rangeClosed(2, ids.size() + 1).toArray()) {
                BigDecimal id = row.getBigDecimal(i);
                if (id != null && id.compareTo(LARGEST_ID) > 0) {
                  throw new IllegalArgumentException(
                      "%s has the %s %s, which is too large: select smaller ids"
                          .formatted(table, ids.get(i - 2), id));
                }
                last = id == null ? last : Math.max(last, id.longValue());
              }
              return new TableSize(row.getLong(1), last);
            })
        .one();
  }

  /** Describes the copied columns that have a different name in the engine. */
  List<String> renamed() {
    return tables.values().stream()
        .flatMap(table -> table.columns().entrySet().stream().map(each -> renamed(table, each)))
        .filter(text -> !text.isEmpty())
        .sorted()
        .toList();
  }

  private static String renamed(SourceTable table, Map.Entry<KnownColumn, SourceColumn> column) {
    String shop = column.getValue().name();
    String model = column.getKey().name();
    return shop.equals(model) ? "" : table.table() + "." + shop + " is " + model;
  }

  /** Returns the source columns that are not copied, such as {@code order.memo}. */
  List<String> uncopiedColumns() {
    return tables.values().stream()
        .flatMap(
            table ->
                table.unrecognized().stream()
                    .filter(column -> !isUsedByCustomSelect(table, column))
                    .map(column -> table.table() + "." + column.name()))
        .sorted()
        .toList();
  }

  /**
   * Returns the columns that a custom SELECT omits from its underlying table. Excludes the columns
   * that are copied or explicitly ignored in the import of another table.
   */
  Stream<SourceColumn> omitted(SourceTable selected, SourceTable whole) {
    Set<String> settled = new HashSet<>();
    selected.unrecognized().forEach(column -> settled.add(column.name()));
    for (SourceTable other : tables.values()) {
      if (other.sharesSource(whole)) {
        other.columns().values().forEach(column -> settled.add(column.name()));
        settled.addAll(ignored.getOrDefault(other.table(), Set.of()));
      }
    }
    return whole
        .without(ignored.getOrDefault(whole.table(), Set.of()))
        .sourceColumns()
        .filter(column -> !settled.contains(column.name()))
        .filter(
            column -> !column.isIn(selected.fromClause()) && !isUsedByCustomSelect(whole, column));
  }

  /**
   * Returns whether a custom SELECT already reads the column, either under an alias or to fill
   * another table.
   */
  boolean isUsedByCustomSelect(SourceTable table, SourceColumn column) {
    return tables.values().stream()
        .filter(other -> other.source() == null && other.sharesSource(table))
        .anyMatch(
            other ->
                other.equals(table)
                    ? column.isUsedIn(other.fromClause())
                    : column.isIn(other.fromClause()) && !column.isAliasIn(other.fromClause()));
  }
}
