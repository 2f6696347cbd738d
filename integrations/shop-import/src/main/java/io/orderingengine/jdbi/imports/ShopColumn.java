package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.KnownColumn.Meaning;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A column of an existing shop.
 *
 * @param name in lower case, with underscores between its words
 * @param sql the SQL expression for its value, in a SELECT from {@code q}
 * @param suggested the column's name in {@linkplain OldDatabase#suggested suggested SQL}
 * @param type one of {@link Types}
 * @param typeName what the database calls the type, in lower case
 */
record ShopColumn(String name, String sql, String suggested, int type, String typeName) {
  private static final Set<Integer> NUMBERS =
      Set.of(
          Types.TINYINT,
          Types.SMALLINT,
          Types.INTEGER,
          Types.BIGINT,
          Types.DECIMAL,
          Types.NUMERIC,
          Types.REAL,
          Types.FLOAT,
          Types.DOUBLE);
  private static final Set<Integer> TEXTS =
      Set.of(
          Types.CHAR,
          Types.VARCHAR,
          Types.LONGVARCHAR,
          Types.NCHAR,
          Types.NVARCHAR,
          Types.LONGNVARCHAR,
          Types.CLOB,
          Types.NCLOB);

  /**
   * Describes a result column. A MariaDB or MySQL TIMESTAMP is read as a Unix time, because these
   * databases store it in UTC but return it in the session's zone, where one hour a year is
   * ambiguous.
   */
  static ShopColumn of(ResultSetMetaData data, int index, OldDatabase database)
      throws SQLException {
    String label = data.getColumnLabel(index);
    String type = data.getColumnTypeName(index).toLowerCase(Locale.ROOT);
    String value = "q." + database.quote() + label + database.quote();
    return new ShopColumn(
        words(label),
        database.isInnoDb() && type.equals("timestamp") ? "UNIX_TIMESTAMP(" + value + ")" : value,
        database.suggested(label),
        data.getColumnType(index),
        type);
  }

  /** A name in lower case, with underscores between its words. */
  static String words(String label) {
    return label.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", "_").toLowerCase(Locale.ROOT);
  }

  boolean isNumber() {
    return NUMBERS.contains(type);
  }

  /**
   * Whether the type is floating-point. Such a value is read as the shortest decimal that it prints
   * as.
   */
  boolean isFloating() {
    return type == Types.REAL || type == Types.FLOAT || type == Types.DOUBLE;
  }

  boolean isText() {
    return TEXTS.contains(type);
  }

  boolean isFlag() {
    return type == Types.BIT || type == Types.BOOLEAN;
  }

  boolean isTime() {
    return type == Types.DATE || type == Types.TIMESTAMP || isInstant();
  }

  /** Whether its times have a zone. */
  boolean isInstant() {
    return type == Types.TIMESTAMP_WITH_TIMEZONE
        || typeName.endsWith("tz")
        || typeName.contains("with time zone")
        || typeName.contains("offset");
  }

  /** Whether this column has one of a known column's other names, and a compatible type. */
  boolean fits(KnownColumn known) {
    return known.isCalled(KnownColumn.plain(name)) && fits(known.type());
  }

  /**
   * Whether this column's values are plausible for a model column of the given type.
   *
   * @param value a sample value
   */
  boolean isLike(Meaning wanted, String value) {
    return switch (wanted) {
      case ID, AMOUNT, COUNT -> isNumber() || value.matches("-?\\d+([.,]\\d+)?");
      case TIME, END -> isTime() || isText();
      case FLAG -> isFlag() || isText() || type == Types.TINYINT || type == Types.SMALLINT;
      case TEXT -> isText();
    };
  }

  private boolean fits(Meaning wanted) {
    return switch (wanted) {
      case ID -> isNumber();
      case AMOUNT, COUNT -> isNumber() || isText();
      case TIME, END -> isTime() || isNumber() || isText();
      case FLAG -> isFlag() || isNumber() || isText();
      case TEXT -> !isTime() && !isFlag();
    };
  }

  /** Whether the SQL text mentions this column. */
  boolean isIn(String text) {
    return isIn(name, text);
  }

  /**
   * Whether a SELECT renames this column or uses it in an expression, such as {@code nick AS name}.
   * The SELECT may also list the column unchanged.
   */
  boolean isUsedIn(String select) {
    String listed =
        "(?iu)(?<=\\bselect|,)\\s*(\\w+\\.)?[\"`]?" + pattern(name) + "[\"`]?\\s*(?=,|\\bfrom\\b)";
    String others = Pattern.compile(listed).matcher(select).replaceAll(" 1 ");
    return isIn(others) && !isAliasIn(others);
  }

  /** Whether a SELECT uses this column's name as an alias. */
  boolean isAliasIn(String select) {
    return find("\\bas\\s+[\"`]?", name, select);
  }

  static boolean isIn(String name, String text) {
    return find("(?<![\\p{L}\\p{N}_])", name, text);
  }

  private static boolean find(String before, String name, String text) {
    String word = "(?iu)" + before + pattern(name) + "(?![\\p{L}\\p{N}_])";
    return Pattern.compile(word).matcher(text).find();
  }

  /** Returns a regex that matches the name with or without its underscores. */
  private static String pattern(String name) {
    return Stream.of(name.split("_", -1)).map(Pattern::quote).collect(Collectors.joining("_?"));
  }
}
