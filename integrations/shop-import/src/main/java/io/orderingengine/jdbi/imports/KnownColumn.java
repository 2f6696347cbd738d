package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * A column that the import copies or evaluates, with its name in the engine's model and its common
 * aliases in other shops.
 *
 * @param isRequired whether the table cannot be copied without this column
 * @param aliases the aliases, without underscores
 */
record KnownColumn(String name, ValueType type, boolean isRequired, List<String> aliases) {
  /** The data type used to read a column's values. */
  enum ValueType {
    ID,
    AMOUNT,
    COUNT,
    TIME,
    /** The end of a validity period. A value at midnight means the end of that day. */
    END,
    FLAG,
    TEXT
  }

  private static final Map<String, List<KnownColumn>> ALL = read();

  /**
   * Parses {@code columns.txt}. A line of the form {@code a b c} means that table {@code a} has all
   * the columns of tables {@code b} and {@code c}.
   */
  private static Map<String, List<KnownColumn>> read() {
    Map<String, List<KnownColumn>> all = new HashMap<>();
    WordList.read("columns.txt")
        .forEach(
            (name, words) -> {
              String[] place = name.split("\\.", -1);
              List<KnownColumn> columns = all.computeIfAbsent(place[0], none -> new ArrayList<>());
              if (place.length > 1) {
                columns.add(of(place[1], words));
              } else {
                words.forEach(other -> columns.addAll(Objects.requireNonNull(all.get(other))));
              }
            });
    return all;
  }

  private static KnownColumn of(String written, List<String> words) {
    String name = written.toLowerCase(Locale.ROOT);
    return new KnownColumn(
        name,
        ValueType.valueOf(words.get(0)),
        !written.equals(name),
        words.stream().skip(1).map(KnownColumn::normalize).toList());
  }

  /** Normalizes a name for comparison: lower case, without underscores. */
  static String normalize(String name) {
    return name.replace("_", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the known columns of a table. */
  static List<KnownColumn> of(Table<?> table) {
    return ALL.getOrDefault(table.name(), List.of());
  }

  /** Returns the known columns of a table, keyed by the engine's column names. */
  static Map<String, KnownColumn> byName(Table<?> table) {
    return of(table).stream().collect(Collectors.toMap(KnownColumn::name, column -> column));
  }

  /** Returns whether the normalized name is one of this column's aliases. */
  boolean hasAlias(String plainName) {
    return aliases.contains(plainName);
  }
}
