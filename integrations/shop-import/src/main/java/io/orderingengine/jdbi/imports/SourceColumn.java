package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.KnownColumn.ValueType;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The metadata of a column in the source shop.
 *
 * @param name the column's name in snake case
 * @param sql the SQL expression for the column's value, in a SELECT from the alias {@code q}
 * @param idSql the SQL expression for the value as the text of an id. A UUID is formatted as in
 *     Java, even if it is stored as 16 bytes
 * @param suggested the column's name in {@linkplain SourceDialect#suggested suggested SQL}
 * @param type a constant of {@link Types}
 * @param typeName the database's name for the type, in lower case
 * @param hasFreeScale whether the type is a decimal whose values each have their own scale
 */
record SourceColumn(
    String name,
    String sql,
    String idSql,
    String suggested,
    int type,
    String typeName,
    boolean hasFreeScale) {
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
   * Reads a result column's metadata. On MariaDB and MySQL, a TIMESTAMP is selected as Unix time.
   * These databases would otherwise return local time, which is ambiguous when daylight saving time
   * ends.
   */
  static SourceColumn of(ResultSetMetaData data, int index, SourceDialect database)
      throws SQLException {
    String label = data.getColumnLabel(index);
    String type = data.getColumnTypeName(index).toLowerCase(Locale.ROOT);
    String value = "q." + database.quote() + label + database.quote();
    return new SourceColumn(
        toSnakeCase(label),
        database.isInnoDb() && type.equals("timestamp") ? "UNIX_TIMESTAMP(" + value + ")" : value,
        TEXTS.contains(data.getColumnType(index)) ? value : uuidAsText(value, database),
        database.suggested(label),
        data.getColumnType(index),
        type,
        type.equals("decfloat") || (type.equals("numeric") && data.getPrecision(index) == 0));
  }

  private static String uuidAsText(String value, SourceDialect database) {
    if (!database.isInnoDb()) {
      return "CAST(" + value + " AS CHAR(36))";
    }
    String text = "LOWER(HEX(" + value + "))";
    for (int dash : new int[] {9, 14, 19, 24}) {
      text = "INSERT(" + text + ", " + dash + ", 0, '-')";
    }
    return text;
  }

  /** Converts a column label to snake case. */
  static String toSnakeCase(String label) {
    return label.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", "_").toLowerCase(Locale.ROOT);
  }

  boolean isNumber() {
    return NUMBERS.contains(type);
  }

  /**
   * Returns whether the type is floating-point. Such a value is read through its shortest decimal
   * representation.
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

  /** Returns whether the type is a timestamp with a time zone. */
  boolean isInstant() {
    return type == Types.TIMESTAMP_WITH_TIMEZONE
        || typeName.endsWith("tz")
        || typeName.contains("with time zone")
        || typeName.contains("offset");
  }

  /**
   * Returns whether this column's name is an alias of {@code known}, and the types are compatible.
   */
  boolean fits(KnownColumn known) {
    return known.hasAlias(KnownColumn.normalize(name)) && fits(known.type());
  }

  /**
   * Returns whether this column could plausibly hold values of the type {@code wanted}.
   *
   * @param value a sample value
   */
  boolean isLike(ValueType wanted, String value) {
    return switch (wanted) {
      case ID, AMOUNT, COUNT -> isNumber() || value.matches("-?\\d+([.,]\\d+)?");
      case TIME, END -> isTime() || isText();
      case FLAG -> isFlag() || isText() || type == Types.TINYINT || type == Types.SMALLINT;
      case TEXT -> isText();
    };
  }

  private boolean fits(ValueType wanted) {
    return switch (wanted) {
      case ID -> isNumber();
      case AMOUNT, COUNT -> isNumber() || isText();
      case TIME, END -> isTime() || isNumber() || isText();
      case FLAG -> isFlag() || isNumber() || isText();
      case TEXT -> !isTime() && !isFlag();
    };
  }

  /** Returns whether the SQL text mentions this column. */
  boolean isIn(String text) {
    return isIn(name, text);
  }

  /**
   * Returns whether a SELECT renames this column, as in {@code nick AS name}, or uses it in an
   * expression. Listing the column unchanged does not count.
   */
  boolean isUsedIn(String select) {
    String listed =
        "(?iu)(?<=\\bselect|,)\\s*(\\w+\\.)?[\"`]?" + pattern(name) + "[\"`]?\\s*(?=,|\\bfrom\\b)";
    String others = Pattern.compile(listed).matcher(select).replaceAll(" 1 ");
    return isIn(others) && !isAliasIn(others);
  }

  /** Returns whether a SELECT uses this column's name as an alias. */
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
