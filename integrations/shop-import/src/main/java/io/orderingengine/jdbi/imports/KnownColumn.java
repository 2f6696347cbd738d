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
 * A column that the import copies or evaluates, with its name in the model and the other names that
 * shops use for it.
 *
 * @param isRequired whether the table cannot be copied without it
 * @param others its other names, without underscores
 */
record KnownColumn(String name, Meaning type, boolean isRequired, List<String> others) {
  /** How values are read. */
  enum Meaning {
    ID,
    AMOUNT,
    COUNT,
    TIME,
    /** A time until which something is valid. Midnight means the end of that day. */
    END,
    FLAG,
    TEXT
  }

  private static final Map<String, List<KnownColumn>> ALL = read();

  /**
   * Reads columns.txt. A line with only a table name includes all columns of the tables it lists.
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
        Meaning.valueOf(words.get(0)),
        !written.equals(name),
        words.stream().skip(1).map(KnownColumn::plain).toList());
  }

  /** Names are compared without underscores. */
  static String plain(String name) {
    return name.replace("_", "").toLowerCase(Locale.ROOT);
  }

  /** The columns of a table. */
  static List<KnownColumn> of(Table<?> table) {
    return ALL.getOrDefault(table.name(), List.of());
  }

  /** The columns of a table, by their names in the model. */
  static Map<String, KnownColumn> byName(Table<?> table) {
    return of(table).stream().collect(Collectors.toMap(KnownColumn::name, column -> column));
  }

  /** Whether this is one of the column's other names. */
  boolean isCalled(String plainName) {
    return others.contains(plainName);
  }
}
