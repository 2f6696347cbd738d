package io.orderingengine.jdbi.database.postgresql;

import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.sql.ArrayEncoding;
import io.orderingengine.jdbi.sql.IdRange;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.RowHandler;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import io.orderingengine.jdbi.sql.SqlType;
import java.util.List;
import java.util.stream.Collectors;

/** The SQL syntax of PostgreSQL. Batch items are sent as one array per column. */
final class PostgreSqlSyntax implements SqlSyntax {
  @Override
  public String insert(String table, List<? extends SqlColumn<?>> columns) {
    return "INSERT INTO %s (%s) SELECT * FROM %s"
        .formatted(table, SqlColumn.names(columns), ArrayEncoding.table(columns));
  }

  /**
   * Returns an UPDATE that does not check how many rows it changed. {@link
   * PostgreSqlCombinedStatement} adds that check.
   */
  @Override
  public String update(
      String table, List<? extends SqlColumn<?>> columns, String set, String guard) {
    return "UPDATE %s AS t SET %s FROM %s WHERE t.%s = d.%4$s AND %s"
        .formatted(table, set, ArrayEncoding.table(columns), columns.get(0).name(), guard);
  }

  @Override
  public String delete(String table, List<? extends SqlColumn<?>> columns) {
    if (columns.size() == 1) {
      return "DELETE" + fromClause(table, "", columns);
    }
    return "DELETE FROM "
        + table
        + " AS t USING "
        + ArrayEncoding.table(columns)
        + columns.stream()
            .map(column -> "t." + column.name() + " = " + itemColumn(column))
            .collect(Collectors.joining(" AND ", " WHERE ", ""));
  }

  /**
   * Returns a FROM clause that looks up rows by key. A single-column key is matched against an
   * array. A composite key uses a lateral join, which forces index lookups.
   */
  @Override
  public String fromClause(String table, String join, List<? extends SqlColumn<?>> columns) {
    return columns.size() == 1
        ? ArrayEncoding.from(table, join, columns)
        : " FROM "
            + ArrayEncoding.table(columns)
            + lateral(
                table,
                "t",
                columns.stream()
                    .map(column -> column.name() + " = " + itemColumn(column))
                    .collect(Collectors.joining(" AND ")))
            + join;
  }

  /**
   * Returns a lateral join, which forces one index lookup per row. With a plain join, the planner
   * may scan the whole table for each row if the table was empty when it was last analyzed.
   */
  @Override
  public String joinClause(String table, String alias, String column, String key) {
    return lateral(table, alias, column + " = " + key);
  }

  @Override
  public String outerJoinClause(String table, String alias, String condition, boolean isById) {
    return " LEFT JOIN LATERAL (SELECT * FROM %s AS %s WHERE %s OFFSET 0) AS %2$s ON TRUE"
        .formatted(table, alias, condition);
  }

  @Override
  public boolean joinsByIndexRanges() {
    return true;
  }

  private static String lateral(String table, String alias, String where) {
    return " CROSS JOIN LATERAL (SELECT * FROM %s WHERE %s OFFSET 0) AS %s"
        .formatted(table, where, alias);
  }

  @Override
  public Select<?> selectOverRange(String expression, IdRange range, RowHandler value) {
    String sql =
        "SELECT "
            + expression.formatted(IdRange.COLUMNS.stream().map(this::itemColumn).toArray())
            + " FROM "
            + ArrayEncoding.table(IdRange.COLUMNS);
    return new Select<>(sql, IdRange.COLUMNS, List.of(range), value);
  }

  @Override
  public String lockClause() {
    return " FOR NO KEY UPDATE";
  }

  @Override
  public String shareLockClause() {
    return " FOR SHARE";
  }

  /** Divides by zero if the transaction's setting already holds the number. */
  @Override
  public List<SqlStatement> failIfRepeatedOrFrozen(long number) {
    String sql =
        "SELECT set_config('ordering_engine.step', CAST(n / CAST(CAST(n AS TEXT) IS DISTINCT FROM"
            + " current_setting('ordering_engine.step', true) AS INTEGER) AS TEXT), true)"
            + " FROM unnest(CAST(? AS BIGINT[])) AS n";
    List<SqlColumn<Long>> column = List.of(new SqlColumn<>("n", SqlType.BIGINT, one -> one));
    return List.of(new Select<>(sql, column, List.of(number), row -> {}));
  }

  @Override
  public String inBinaryOrder(String column) {
    return column + " COLLATE \"C\"";
  }

  @Override
  public boolean hasUnicodeRegexClasses() {
    return true;
  }

  @Override
  public String regexCondition(String column) {
    return column + " ~ " + stringPlaceholder();
  }

  /**
   * Advances the sequence by consuming all values up to {@code number}. Setting the sequence
   * directly could move it backwards if another process uses it concurrently.
   */
  @Override
  public List<SqlStatement> advanceIdentity(String table, long number) {
    return List.of(
        new Simple(
            "SELECT COUNT(nextval(s)) FROM (SELECT CAST(pg_get_serial_sequence('%s', 'id') AS regclass) AS s) AS q, generate_series(1, %s - COALESCE(pg_sequence_last_value(s), 0))"
                .formatted(table, number)));
  }

  /** Binds the token, so that the round trip's SQL text stays the same and can be prepared. */
  @Override
  public Select<?> selectToken(long token, RowHandler result) {
    List<SqlColumn<Long>> column = List.of(new SqlColumn<>("token", SqlType.BIGINT, one -> one));
    return new Select<>("SELECT (CAST(? AS BIGINT[]))[1] AS token", column, List.of(token), result);
  }

  /**
   * Turns {@code jit} off for one query. The planner overestimates lateral joins in a large shop,
   * and would spend longer on compiling the query than on running it.
   */
  @Override
  public String withoutJit(String select) {
    return "SELECT set_config('ordering_engine.jit', current_setting('jit'), true), set_config('jit', 'off', true);\n"
        + select
        + ";\nSELECT set_config('jit', NULLIF(current_setting('ordering_engine.jit'), ''), true)";
  }
}
