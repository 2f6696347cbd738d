package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.lang.reflect.Field;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * A table of an existing shop.
 *
 * @param source the table's name in the shop, or null if the application has given a SELECT
 * @param rows a FROM clause with all its columns, as {@code q}
 * @param columns the model's columns that the table has, each with the shop's column
 * @param others the columns that the import does not know
 */
record OldTable(
    Table<?> table,
    @Nullable String source,
    String rows,
    Map<KnownColumn, ShopColumn> columns,
    List<ShopColumn> others) {
  /** Columns for which further candidates in the same table are dropped without a question. */
  private static final Set<String> INFORMATIVE =
      Set.of("created_at", "modified_at", "total_amount");

  /** All tables that can be copied, in the order of the model. */
  static Stream<Table<?>> all() {
    return Table.ALL.stream().filter(table -> !KnownColumn.of(table).isEmpty());
  }

  /**
   * Looks at the columns of a SELECT.
   *
   * @throws IllegalArgumentException if it fails, or has a column twice
   */
  static OldTable of(
      Table<?> table, @Nullable String source, String select, OldDatabase database, Handle handle) {
    String from = " FROM (\n" + select + "\n) q";
    try {
      return handle
          .createQuery("SELECT *" + from + " WHERE 1 = 0")
          .scanResultSet(
              (results, context) ->
                  of(table, source, from, columns(table, database, results.get().getMetaData())));
    } catch (JdbiException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IllegalArgumentException(
          "cannot read " + table + " with " + select + ": " + cause.getMessage(), e);
    }
  }

  /** Looks at all columns of the table with this name. */
  static OldTable named(Table<?> table, String name, OldDatabase database, Handle handle) {
    String all = "SELECT * FROM " + database.quote() + name + database.quote();
    return of(table, name, all, database, handle);
  }

  private static List<ShopColumn> columns(
      Table<?> table, OldDatabase database, ResultSetMetaData data) throws SQLException {
    Map<String, ShopColumn> columns = new LinkedHashMap<>();
    for (int i = 1; i <= data.getColumnCount(); i++) {
      var column = ShopColumn.of(data, i, database);
      if (columns.put(column.name(), column) != null) {
        throw new IllegalArgumentException(table + " has the column " + column.name() + " twice");
      }
    }
    return List.copyOf(columns.values());
  }

  /**
   * Matches columns by their name in the model first, then by their other known names. A column
   * that a given SELECT uses in an expression or renames is not matched by another name, because
   * the SELECT already provides it under the intended one.
   */
  private static OldTable of(
      Table<?> table, @Nullable String source, String from, List<ShopColumn> columns) {
    Map<KnownColumn, ShopColumn> known = new LinkedHashMap<>();
    List<ShopColumn> others = new ArrayList<>(columns);
    for (KnownColumn wanted : KnownColumn.of(table)) {
      others.stream()
          .filter(column -> column.name().equals(wanted.name()))
          .findFirst()
          .ifPresent(column -> known.put(wanted, column));
    }
    others.removeAll(known.values());
    List<ShopColumn> used = others.stream().filter(column -> column.isUsedIn(from)).toList();
    others.removeAll(used);
    for (KnownColumn wanted : KnownColumn.of(table)) {
      List<ShopColumn> called = others.stream().filter(each -> each.fits(wanted)).toList();
      if (called.size() == 1 && !known.containsKey(wanted)) {
        known.put(wanted, called.get(0));
        others.removeAll(called);
      } else if (INFORMATIVE.contains(wanted.name())) {
        others.removeAll(called);
      }
    }
    others.addAll(used);
    return new OldTable(table, source, from, known, others);
  }

  /**
   * Returns this table without the given columns, named either as in the shop or as in the model.
   */
  OldTable without(Set<String> ignored) {
    Map<KnownColumn, ShopColumn> known = new LinkedHashMap<>(columns);
    known
        .entrySet()
        .removeIf(
            each ->
                ignored.contains(each.getKey().name()) || ignored.contains(each.getValue().name()));
    List<ShopColumn> unknown =
        others.stream().filter(column -> !ignored.contains(column.name())).toList();
    return new OldTable(table, source, rows, known, unknown);
  }

  /** Whether both read the same table of the shop, such as members with their points. */
  boolean sharesSource(OldTable other) {
    return !Collections.disjoint(sources(), other.sources());
  }

  private Set<String> sources() {
    return sources(rows).collect(Collectors.toSet());
  }

  private static Stream<String> sources(String select) {
    return Pattern.compile("(?iu)\\b(?:from|join)\\s+([\\p{L}\\p{N}_.\"`]+)")
        .matcher(select)
        .results()
        .map(found -> found.group(1).replaceAll("[\"`]", "").toLowerCase(Locale.ROOT));
  }

  /** Returns the first table that a given SELECT reads, or an empty string. */
  String mainSource() {
    String outer = rows.substring(rows.indexOf('\n'), rows.lastIndexOf('\n'));
    for (String inner = ""; !inner.equals(outer); ) {
      inner = outer;
      outer = outer.replaceAll("\\([^()]*\\)", " ");
    }
    return source == null ? sources(outer).findFirst().orElse("") : "";
  }

  /** Returns the shop's columns, known and unknown. */
  Stream<ShopColumn> shopColumns() {
    return Stream.concat(columns.values().stream(), others.stream());
  }

  /** Returns the table's name for messages. */
  String title() {
    return source == null ? table.name() : source;
  }

  /** Whether the table has a column under the same name as the model. */
  boolean says(KnownColumn known) {
    ShopColumn column = columns.get(known);
    return column != null && column.name().equals(known.name());
  }

  boolean has(String column) {
    return shopColumn(column) != null;
  }

  /** Returns a hint on how to select the required columns that are missing, or null if none are. */
  @Nullable String missing(OldDatabase database) {
    String missing =
        KnownColumn.of(table).stream()
            .filter(column -> column.isRequired() && !columns.containsKey(column))
            .map(column -> "… AS " + column.name())
            .collect(Collectors.joining(", "));
    return missing.isEmpty() ? null : howToSelect(missing, database);
  }

  /** Returns the shop's column that matches a column of the model, or null. */
  @Nullable ShopColumn shopColumn(String name) {
    return columns.entrySet().stream()
        .filter(known -> known.getKey().name().equals(name))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(null);
  }

  /** Tells the application to select columns, such as {@code porto AS fee_amount}. */
  String howToSelect(String columns, OldDatabase database) {
    String constant = "Table." + constant(table);
    return source == null
        ? "add to your SELECT of " + constant + ": " + columns
        : "select(%s, \"SELECT t.*, %s FROM %s t\")"
            .formatted(constant, columns, database.suggested(source));
  }

  /** Returns the name of the table's constant in {@link Table}. */
  static String constant(Table<?> table) {
    return Stream.of(Table.class.getFields())
        .filter(field -> isHolding(field, table))
        .map(Field::getName)
        .findFirst()
        .orElseThrow();
  }

  private static boolean isHolding(Field field, Table<?> table) {
    try {
      return field.getType() == Table.class && field.get(null) == table;
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("the tables are public", e);
    }
  }
}
