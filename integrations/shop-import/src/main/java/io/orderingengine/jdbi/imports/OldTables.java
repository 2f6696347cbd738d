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
 * The tables of an existing shop, found by their usual names or given as SELECTs.
 *
 * @param names all tables of the database, by their names in the singular
 * @param sources for each given SELECT, the table that it reads, with all its columns
 * @param ignored the columns to leave behind
 */
record OldTables(
    OldDatabase database,
    Map<Table<?>, OldTable> tables,
    Map<String, List<String>> names,
    Map<Table<?>, OldTable> sources,
    Map<Table<?>, Set<String>> ignored) {
  /** The largest id allowed. Larger ids would leave no room for new ones. */
  private static final BigDecimal LARGEST_ID = BigDecimal.valueOf(Long.MAX_VALUE / 4);

  /**
   * The size of a table.
   *
   * @param largestId the largest value in any of its id columns
   */
  record Size(long rows, long largestId) {}

  /**
   * Inspects the given SELECTs, and finds the other tables by name.
   *
   * @param given the SELECT for each table; an empty string if the shop does not have the table
   * @param ignored columns to leave behind
   * @throws IllegalArgumentException if a table or column is missing, or a name is ambiguous
   */
  static OldTables of(
      Handle handle, Map<Table<?>, String> given, Map<Table<?>, Set<String>> ignored) {
    var database = OldDatabase.of(handle);
    Map<String, List<String>> names = names(handle);
    Map<Table<?>, OldTable> tables = new HashMap<>();
    Map<Table<?>, OldTable> sources = new HashMap<>();
    List<String> missing = new ArrayList<>();
    List<IllegalArgumentException> failures = new ArrayList<>();
    for (Table<?> table : OldTable.all().toList()) {
      String select = given.get(table);
      List<String> found = names.getOrDefault(singular(table.name()), List.of());
      try {
        if (select == null && found.size() != 1) {
          missing.add(found.isEmpty() ? table.name() : table + " (or which of " + found + "?)");
        } else if (select == null) {
          tables.put(table, OldTable.named(table, found.get(0), database, handle));
        } else if (!select.isEmpty()) {
          OldTable selected = OldTable.of(table, null, select, database, handle);
          tables.put(table, selected);
          String main = selected.mainSource();
          names.getOrDefault(singular(main), List.of()).stream()
              .filter(main::equalsIgnoreCase)
              .findFirst()
              .ifPresent(name -> sources.put(table, OldTable.named(table, name, database, handle)));
        }
      } catch (IllegalArgumentException unreadable) {
        failures.add(unreadable);
      }
    }
    tables.replaceAll((table, old) -> old.without(ignored.getOrDefault(table, Set.of())));
    var all = new OldTables(database, tables, names, sources, ignored);
    all.removeOrphans();
    all.requireComplete(missing, failures);
    return all;
  }

  /** Returns the tables of the connection's schema by their names in the singular. */
  private static Map<String, List<String>> names(Handle handle) {
    return handle
        .queryMetadata(
            data ->
                data.getTables(
                    data.getConnection().getCatalog(), data.getConnection().getSchema(), "%", null))
        .map((row, context) -> Map.entry(row.getString("TABLE_NAME"), type(row)))
        .filter(table -> table.getValue().matches("(BASE |PARTITIONED )?TABLE"))
        .map(Map.Entry::getKey)
        .collect(Collectors.groupingBy(OldTables::singular));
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

  /** Leaves out tables whose rows would belong to nothing. */
  private void removeOrphans() {
    if (!has(Table.ORDERS)) {
      tables.remove(Table.ORDER_ITEMS);
      tables.remove(Table.PAYMENTS);
    }
    if (!has(Table.BALANCES)) {
      tables.remove(Table.BALANCE_HISTORIES);
    }
  }

  /** Throws one exception for all missing tables, failing SELECTs and missing columns. */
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
   * @param hasAllTables false if a text id may refer to a table that is still missing
   */
  private List<String> missingColumns(boolean hasAllTables) {
    List<String> problems = new ArrayList<>();
    for (Table<?> table : all()) {
      OldTable old = Objects.requireNonNull(tables.get(table));
      String missing = old.missing(database);
      String text = selects().unnumbered(old);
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

  /** The tables that the shop has, in the order of the model. */
  List<Table<?>> all() {
    return OldTable.all().filter(this::has).toList();
  }

  boolean has(Table<?> table) {
    return tables.containsKey(table);
  }

  boolean has(Table<?> table, String column) {
    OldTable found = tables.get(table);
    return found != null && found.has(column);
  }

  /** The SELECTs of the rows to copy. */
  OldSelects selects() {
    return new OldSelects(database, tables);
  }

  /** A SELECT of a table, or null if the shop has none. */
  @Nullable String select(Table<?> table) {
    return selects().of(table);
  }

  /** Whether the ids of a table are texts, such as UUIDs. */
  boolean hasTextIds(Table<?> table) {
    ShopColumn id = Objects.requireNonNull(tables.get(table)).shopColumn("id");
    return id != null && !id.isNumber();
  }

  /** The columns of a table that have ids, its own first. */
  List<String> ids(Table<?> table) {
    return Objects.requireNonNull(tables.get(table)).columns().keySet().stream()
        .filter(column -> column.type() == KnownColumn.Meaning.ID)
        .map(KnownColumn::name)
        .sorted(Comparator.comparing(id -> !id.equals("id")))
        .toList();
  }

  /** Counts the rows of a table that the shop has. */
  Size size(Table<?> table, Handle handle) {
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
              return new Size(row.getLong(1), last);
            })
        .one();
  }

  /** Describes the copied columns that have a different name in the model. */
  List<String> renamed() {
    return tables.values().stream()
        .flatMap(table -> table.columns().entrySet().stream().map(each -> renamed(table, each)))
        .filter(text -> !text.isEmpty())
        .sorted()
        .toList();
  }

  private static String renamed(OldTable table, Map.Entry<KnownColumn, ShopColumn> column) {
    String shop = column.getValue().name();
    String model = column.getKey().name();
    return shop.equals(model) ? "" : table.table() + "." + shop + " is " + model;
  }

  /** Columns that are not copied, such as {@code order.memo}. */
  List<String> leftBehind() {
    return tables.values().stream()
        .flatMap(
            table ->
                table.others().stream()
                    .filter(column -> !isAnswered(table, column))
                    .map(column -> table.table() + "." + column.name()))
        .sorted()
        .toList();
  }

  /**
   * Returns the columns of a SELECT's table that the SELECT neither mentions nor returns, and that
   * are not copied or ignored for another table with the same source.
   */
  Stream<ShopColumn> omitted(OldTable selected, OldTable whole) {
    Set<String> settled = new HashSet<>();
    selected.others().forEach(column -> settled.add(column.name()));
    for (OldTable other : tables.values()) {
      if (other.sharesSource(whole)) {
        other.columns().values().forEach(column -> settled.add(column.name()));
        settled.addAll(ignored.getOrDefault(other.table(), Set.of()));
      }
    }
    return whole
        .without(ignored.getOrDefault(whole.table(), Set.of()))
        .shopColumns()
        .filter(column -> !settled.contains(column.name()))
        .filter(column -> !column.isIn(selected.rows()) && !isAnswered(whole, column));
  }

  /** Whether the application has selected a column, under another name or for another table. */
  boolean isAnswered(OldTable table, ShopColumn column) {
    return tables.values().stream()
        .filter(other -> other.source() == null && other.sharesSource(table))
        .anyMatch(
            other ->
                other.equals(table)
                    ? column.isUsedIn(other.rows())
                    : column.isIn(other.rows()) && !column.isAliasIn(other.rows()));
  }
}
