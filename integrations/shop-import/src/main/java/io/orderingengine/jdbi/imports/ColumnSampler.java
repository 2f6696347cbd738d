package io.orderingengine.jdbi.imports;

import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Samples the values of a source column, to decide whether the import should ask the user about the
 * column.
 */
record ColumnSampler(SourceTable table, SourceColumn column, Handle handle) {
  private static final Pattern NO = Pattern.compile("(?i)[\\s\\x00]*|0|b'0'|f|false|n|no|none");
  private static final Pattern YES = Pattern.compile("(?i)\\x01|1|b'1'|t|true|y|yes");

  /**
   * The maximum number of distinct values to fetch, in case a flag or status column holds free
   * text.
   */
  private static final int MAX_DISTINCT = 200;

  /** A sample value of a column, with the id of its row if that is known. */
  record Example(@Nullable String id, String value) {}

  static boolean isNo(String value) {
    return NO.matcher(value).matches();
  }

  static boolean isYes(String value) {
    return YES.matcher(value).matches();
  }

  static boolean isNumeral(String value) {
    return value.matches("-?\\d+(\\.\\d+)?");
  }

  /** Returns a sample value that satisfies a SQL comparison, such as {@code <> 0}. */
  Optional<Example> first(String comparison) {
    return where(column.sql() + " " + comparison);
  }

  /**
   * Returns a sample timestamp that lies in the past. The epoch and MySQL's zero date count as
   * empty.
   */
  Optional<Example> past() {
    String sql = column.sql();
    return sql.startsWith("UNIX_TIMESTAMP(")
        ? where(sql + " > 86400 AND " + sql + " < UNIX_TIMESTAMP()")
        : where(sql + " > '1970-01-02' AND " + sql + " < CURRENT_TIMESTAMP");
  }

  /** Returns a sample value that is neither null nor empty. */
  Optional<Example> any() {
    return where(valueOrNull() + " IS NOT NULL");
  }

  /** Returns a sample value whose text passes {@code test}. Null and empty values are skipped. */
  Optional<Example> any(Predicate<String> test) {
    String sql =
        "SELECT MIN(%s), %s%s WHERE %s IS NOT NULL GROUP BY %2$s"
            .formatted(id(), column.sql(), table.fromClause(), valueOrNull());
    return handle
        .createQuery(sql)
        .setMaxRows(MAX_DISTINCT)
        .map((row, context) -> example(row))
        .filter(found -> test.test(found.value().strip()))
        .findFirst();
  }

  private Optional<Example> where(String condition) {
    return handle
        .createQuery(
            "SELECT " + id() + ", " + column.sql() + table.fromClause() + " WHERE " + condition)
        .setMaxRows(1)
        .map((row, context) -> example(row))
        .findFirst();
  }

  private Example example(ResultSet row) throws SQLException {
    String id = table.has("id") ? row.getString(1) : null;
    return new Example(id, String.valueOf(row.getString(2)));
  }

  private String id() {
    SourceColumn id = table.sourceColumn("id");
    return id == null ? "0" : id.isNumber() ? id.sql() : id.idSql();
  }

  /** Returns a SQL expression for the column's value, in which empty text becomes NULL. */
  private String valueOrNull() {
    return column.isFlag() ? column.sql() : "NULLIF(CAST(" + column.sql() + " AS CHAR(250)), '')";
  }

  /** Returns whether the table has several rows, all with the same value in this column. */
  boolean isConstant() {
    String kinds =
        "SELECT COUNT(DISTINCT %1$s) + CASE WHEN COUNT(%1$s) < COUNT(*) THEN 1 ELSE 0 END%2$s"
            .formatted(valueOrNull(), table.fromClause());
    return hasSeveralRows() && handle.createQuery(kinds).mapTo(int.class).one() < 2;
  }

  boolean hasSeveralRows() {
    String two = "SELECT 1" + table.fromClause();
    return handle.createQuery(two).setMaxRows(2).mapTo(int.class).list().size() > 1;
  }

  /** Returns the sum of a numeric column. */
  BigDecimal sum() {
    String sum = "SELECT COALESCE(SUM(" + column.sql() + "), 0)" + table.fromClause();
    return handle.createQuery(sum).mapTo(BigDecimal.class).one();
  }
}
