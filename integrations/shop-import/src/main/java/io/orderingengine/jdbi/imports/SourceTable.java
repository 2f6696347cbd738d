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
 * A table of the source shop, with its columns matched to the engine's model.
 *
 * @param source the table's name in the source shop, or null if the rows come from a custom SELECT
 * @param fromClause a FROM clause that exposes all columns under the alias {@code q}
 * @param columns maps each matched model column to its source column
 * @param unrecognized the source columns that the import does not recognize
 */
record SourceTable(
    Table<?> table,
    @Nullable String source,
    String fromClause,
    Map<KnownColumn, SourceColumn> columns,
    List<SourceColumn> unrecognized) {
  /**
   * The columns that are only informational. If several source columns match such a column, the
   * extra matches are silently ignored.
   */
  private static final Set<String> INFORMATIVE =
      Set.of("created_at", "modified_at", "total_amount");

  /** Returns all tables that can be imported, in the model's order. */
  static Stream<Table<?>> all() {
    return Table.ALL.stream().filter(table -> !KnownColumn.of(table).isEmpty());
  }

  /**
   * Inspects the columns of a SELECT.
   *
   * @throws IllegalArgumentException if the SELECT fails or returns a column twice
   */
  static SourceTable of(
      Table<?> table,
      @Nullable String source,
      String select,
      SourceDialect database,
      Handle handle) {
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

  /** Inspects all columns of the named source table. */
  static SourceTable named(Table<?> table, String name, SourceDialect database, Handle handle) {
    String all = "SELECT * FROM " + database.quote() + name + database.quote();
    return of(table, name, all, database, handle);
  }

  private static List<SourceColumn> columns(
      Table<?> table, SourceDialect database, ResultSetMetaData data) throws SQLException {
    Map<String, SourceColumn> columns = new LinkedHashMap<>();
    for (int i = 1; i <= data.getColumnCount(); i++) {
      var column = SourceColumn.of(data, i, database);
      if (columns.put(column.name(), column) != null) {
        throw new IllegalArgumentException(table + " has the column " + column.name() + " twice");
      }
    }
    return List.copyOf(columns.values());
  }

  /**
   * Matches source columns to the engine's columns, first by name and then by alias. Alias matching
   * skips columns that a custom SELECT renames or uses in an expression, because the SELECT already
   * returns their values under the intended name.
   */
  private static SourceTable of(
      Table<?> table, @Nullable String source, String from, List<SourceColumn> columns) {
    Map<KnownColumn, SourceColumn> known = new LinkedHashMap<>();
    List<SourceColumn> others = new ArrayList<>(columns);
    for (KnownColumn wanted : KnownColumn.of(table)) {
      others.stream()
          .filter(column -> column.name().equals(wanted.name()))
          .findFirst()
          .ifPresent(column -> known.put(wanted, column));
    }
    others.removeAll(known.values());
    List<SourceColumn> used = others.stream().filter(column -> column.isUsedIn(from)).toList();
    others.removeAll(used);
    for (KnownColumn wanted : KnownColumn.of(table)) {
      List<SourceColumn> called = others.stream().filter(each -> each.fits(wanted)).toList();
      if (called.size() == 1 && !known.containsKey(wanted)) {
        known.put(wanted, called.get(0));
        others.removeAll(called);
      } else if (INFORMATIVE.contains(wanted.name())) {
        others.removeAll(called);
      }
    }
    others.addAll(used);
    return new SourceTable(table, source, from, known, others);
  }

  /**
   * Returns a copy without the given columns. A column can be given by its name in the source shop
   * or in the engine.
   */
  SourceTable without(Set<String> ignored) {
    Map<KnownColumn, SourceColumn> known = new LinkedHashMap<>(columns);
    known
        .entrySet()
        .removeIf(
            each ->
                ignored.contains(each.getKey().name()) || ignored.contains(each.getValue().name()));
    List<SourceColumn> unknown =
        unrecognized.stream().filter(column -> !ignored.contains(column.name())).toList();
    return new SourceTable(table, source, fromClause, known, unknown);
  }

  /**
   * Returns whether this table and {@code other} are read from the same source table, such as a
   * member table that also holds balances.
   */
  boolean sharesSource(SourceTable other) {
    return !Collections.disjoint(sources(), other.sources());
  }

  private Set<String> sources() {
    return sources(fromClause).collect(Collectors.toSet());
  }

  private static Stream<String> sources(String select) {
    return Pattern.compile("(?iu)\\b(?:from|join)\\s+([\\p{L}\\p{N}_.\"`]+)")
        .matcher(select)
        .results()
        .map(found -> found.group(1).replaceAll("[\"`]", "").toLowerCase(Locale.ROOT));
  }

  /**
   * Returns the name of the first table in a custom SELECT's FROM clause, or "" if there is none.
   */
  String mainSource() {
    String outer = fromClause.substring(fromClause.indexOf('\n'), fromClause.lastIndexOf('\n'));
    for (String inner = ""; !inner.equals(outer); ) {
      inner = outer;
      outer = outer.replaceAll("\\([^()]*\\)", " ");
    }
    return source == null ? sources(outer).findFirst().orElse("") : "";
  }

  /** Returns all source columns, recognized or not. */
  Stream<SourceColumn> sourceColumns() {
    return Stream.concat(columns.values().stream(), unrecognized.stream());
  }

  /** Returns the table's name for messages. */
  String title() {
    return source == null ? table.name() : source;
  }

  /**
   * Returns whether the source table uses the engine's own name for the column, rather than an
   * alias.
   */
  boolean hasExactName(KnownColumn known) {
    SourceColumn column = columns.get(known);
    return column != null && column.name().equals(known.name());
  }

  boolean has(String column) {
    return sourceColumn(column) != null;
  }

  /**
   * Returns a hint on how to select the missing required columns, or null if no column is missing.
   */
  @Nullable String missingColumnsHint(SourceDialect database) {
    String missing =
        KnownColumn.of(table).stream()
            .filter(column -> column.isRequired() && !columns.containsKey(column))
            .map(column -> "… AS " + column.name())
            .collect(Collectors.joining(", "));
    return missing.isEmpty() ? null : howToSelect(missing, database);
  }

  /** Returns the source column that is matched to the engine's column {@code name}, or null. */
  @Nullable SourceColumn sourceColumn(String name) {
    return columns.entrySet().stream()
        .filter(known -> known.getKey().name().equals(name))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(null);
  }

  /** Returns instructions for selecting the given columns, such as {@code porto AS fee_amount}. */
  String howToSelect(String columns, SourceDialect database) {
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
