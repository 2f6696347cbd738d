package io.orderingengine.jdbi.imports;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;

/** Queries the values of a column, to find out whether the column is worth a question. */
record ColumnValues(OldTable table, ShopColumn column, Handle handle) {
  private static final Pattern NO = Pattern.compile("(?i)[\\s\\x00]*|0|b'0'|f|false|n|no|none");
  private static final Pattern YES = Pattern.compile("(?i)\\x01|1|b'1'|t|true|y|yes");

  /** Limits the rows that are fetched when a flag or a status turns out to hold free text. */
  private static final int MAX_DISTINCT = 200;

  /** A sample value of a column, with the id of its row. */
  record Example(long id, String value) {}

  static boolean isNo(String value) {
    return NO.matcher(value).matches();
  }

  static boolean isYes(String value) {
    return YES.matcher(value).matches();
  }

  static boolean isNumeral(String value) {
    return value.matches("-?\\d+(\\.\\d+)?");
  }

  /** Returns a value that passes an SQL comparison, such as {@code <> 0}. */
  Optional<Example> first(String comparison) {
    return where(column.sql() + " " + comparison);
  }

  /** Returns a time in the past. The epoch and MySQL's zero date count as empty. */
  Optional<Example> past() {
    String sql = column.sql();
    return sql.startsWith("UNIX_TIMESTAMP(")
        ? where(sql + " > 86400 AND " + sql + " < UNIX_TIMESTAMP()")
        : where(sql + " > '1970-01-02' AND " + sql + " < CURRENT_TIMESTAMP");
  }

  /** Returns a value that is not null or empty. */
  Optional<Example> any() {
    return where(given() + " IS NOT NULL");
  }

  /** Returns a value whose text passes a test. Null and empty values are skipped. */
  Optional<Example> any(Predicate<String> test) {
    String sql =
        "SELECT MIN(%s), %s%s WHERE %s IS NOT NULL GROUP BY %2$s"
            .formatted(id(), column.sql(), table.rows(), given());
    return handle
        .createQuery(sql)
        .setMaxRows(MAX_DISTINCT)
        .map((row, context) -> new Example(row.getLong(1), String.valueOf(row.getString(2))))
        .filter(found -> test.test(found.value().strip()))
        .findFirst();
  }

  private Optional<Example> where(String condition) {
    return handle
        .createQuery("SELECT " + id() + ", " + column.sql() + table.rows() + " WHERE " + condition)
        .setMaxRows(1)
        .map((row, context) -> new Example(row.getLong(1), String.valueOf(row.getString(2))))
        .findFirst();
  }

  private String id() {
    ShopColumn id = table.shopColumn("id");
    return id != null && id.isNumber() ? id.sql() : "0";
  }

  /** Returns SQL for the column's text or flag, which is NULL if the text is empty. */
  private String given() {
    return column.isFlag() ? column.sql() : "NULLIF(CAST(" + column.sql() + " AS CHAR(250)), '')";
  }

  /** Whether the table has several rows, and all have the same text or flag in this column. */
  boolean isConstant() {
    String kinds =
        "SELECT COUNT(DISTINCT %1$s) + CASE WHEN COUNT(%1$s) < COUNT(*) THEN 1 ELSE 0 END%2$s"
            .formatted(given(), table.rows());
    return hasSeveralRows() && handle.createQuery(kinds).mapTo(int.class).one() < 2;
  }

  boolean hasSeveralRows() {
    String two = "SELECT 1" + table.rows();
    return handle.createQuery(two).setMaxRows(2).mapTo(int.class).list().size() > 1;
  }

  /** Returns the sum of a numeric column. */
  BigDecimal sum() {
    String sum = "SELECT COALESCE(SUM(" + column.sql() + "), 0)" + table.rows();
    return handle.createQuery(sum).mapTo(BigDecimal.class).one();
  }
}
