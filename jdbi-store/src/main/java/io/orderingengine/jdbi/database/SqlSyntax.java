package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.sql.ArrayEncoding;
import io.orderingengine.jdbi.sql.IdRange;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.RowHandler;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import io.orderingengine.jdbi.sql.SqlType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The SQL text that differs between databases, and the matching conversion of strings and
 * timestamps. The default methods generate standard SQL where possible. Implementations are
 * thread-safe.
 *
 * <p>Batch statements use two fixed aliases: {@code t} for the target table, and {@code d} for the
 * {@linkplain SqlStatement.Batch batch items}.
 */
public interface SqlSyntax {
  /** Returns an INSERT that adds one row per batch item. */
  String insert(String table, List<? extends SqlColumn<?>> columns);

  /**
   * Returns an UPDATE that changes one row (alias {@code t}) per batch item (alias {@code d}). The
   * first column identifies the row.
   *
   * @param set the assignments of the SET clause. A column of {@code d} that is used here must not
   *     have the same name as a column of {@code t}.
   * @param guard the condition on {@code t} and {@code d} that every row must meet
   */
  String update(String table, List<? extends SqlColumn<?>> columns, String set, String guard);

  /** Returns a DELETE for the rows that match the batch items. */
  default String delete(String table, List<? extends SqlColumn<?>> columns) {
    return "DELETE" + fromClause(table, "", columns);
  }

  /**
   * Returns a FROM clause for the rows (alias {@code t}) that match the batch items. Callers may
   * append further conditions with AND.
   *
   * @param join joins to other tables, or ""
   */
  default String fromClause(String table, String join, List<? extends SqlColumn<?>> columns) {
    return ArrayEncoding.from(table, join, columns);
  }

  /**
   * Returns a clause that joins another table.
   *
   * @param alias the alias of the joined table
   * @param column the joined table's column that must equal {@code key}
   * @param key a column of an earlier table, qualified with its alias
   */
  default String joinClause(String table, String alias, String column, String key) {
    return " JOIN %s AS %s ON %2$s.%s = %s".formatted(table, alias, column, key);
  }

  /** Returns a FROM item for the batch items, with the alias {@code d}. */
  default String itemTable(List<? extends SqlColumn<?>> columns) {
    return ArrayEncoding.table(columns);
  }

  /**
   * Returns an outer join that looks up at most one row in an index.
   *
   * @param isById whether the index is the primary key
   */
  default String outerJoinClause(String table, String alias, String condition, boolean isById) {
    return " LEFT JOIN " + table + " AS " + alias + " ON " + condition;
  }

  /**
   * Returns whether an {@link #outerJoinClause} can read an index range whose bounds come from each
   * outer row. InnoDB uses only the equalities of such a condition.
   */
  default boolean joinsByIndexRanges() {
    return false;
  }

  /**
   * Returns whether a few rows of several tables are read fastest with one SELECT whose keys are
   * constants. That statement has one batch item, and uses its {@linkplain #itemColumn columns}
   * without a FROM item.
   */
  default boolean prefersConstantKeys() {
    return false;
  }

  /**
   * Returns a SELECT that fails like an {@link #update} whose guard is not met, and takes only
   * shared locks. Returns null if an update's lock does not block foreign key checks.
   */
  default @Nullable String sharedGuard(
      String table, List<? extends SqlColumn<?>> columns, String guard) {
    return null;
  }

  /** Returns the SQL expression for a column of the current batch item. */
  default String itemColumn(SqlColumn<?> column) {
    return "d." + column.name();
  }

  /**
   * Returns a query that evaluates an expression over an id range. If the database or the store
   * caches statements, the SQL text is the same for all ranges, so that the cached statement is
   * reused.
   *
   * @param expression a format string with {@code %1$s} and {@code %2$s} for the first and last id
   */
  Select<?> selectOverRange(String expression, IdRange range, RowHandler value);

  /** Returns a query whose only result is {@code token}. */
  default Select<?> selectToken(long token, RowHandler result) {
    return Select.of("SELECT " + token + " AS token", result);
  }

  /** Returns the clause that limits a SELECT's row count. The limit is a JDBC parameter. */
  default String limitClause() {
    return " FETCH FIRST ? ROWS ONLY";
  }

  /**
   * Returns the clause that selects a page. The numbers are literals, because with parameters
   * PostgreSQL would replan each call.
   */
  default String pageClause(long offset, int size) {
    return " OFFSET " + offset + " ROWS FETCH FIRST " + size + " ROWS ONLY";
  }

  /** Returns an expression that sorts a text column alphabetically, ignoring case. */
  default String inAlphabeticalOrder(String column) {
    return "LOWER(" + column + ")";
  }

  /** Returns the clause that keeps only one row of a SELECT, counted from 1. */
  default String nthRowClause(int row) {
    return " OFFSET " + (row - 1) + " ROWS FETCH FIRST ROW ONLY";
  }

  /** Returns the clause that makes a SELECT take the same row locks as an UPDATE. */
  default String lockClause() {
    return " FOR UPDATE";
  }

  /**
   * Returns a form of an {@link #insert} that neither checks nor locks the rows that it references.
   * Only a database whose {@linkplain Database#insertsLockReferencedRows inserts lock those rows}
   * has one.
   */
  default String withoutForeignKeyChecks(String insert) {
    throw new UnsupportedOperationException("this database always checks foreign keys");
  }

  /** Returns the suffix of a locking clause, if the database takes its lock timeout from there. */
  default String lockWaitClause(Duration timeout) {
    return "";
  }

  /** Returns the clause that makes a SELECT wait for its rows' writers, also during a backup. */
  default String shareLockClause() {
    return lockClause();
  }

  /** Returns the clause that takes shared locks on the rows of {@code t} in a join. */
  default String sharedLockOfTarget() {
    return shareLockClause();
  }

  /**
   * Returns the statements that precede a command's writes in the application's transaction. They
   * fail like a guard if the same transaction has just run them with the same number, and otherwise
   * like {@link #failIfFrozen}. Returns none if the database needs neither check.
   */
  default List<SqlStatement> failIfRepeatedOrFrozen(long number) {
    return List.of();
  }

  /**
   * Returns statements that fail as {@linkplain SqlErrorKind#isNotSent not sent} if an operator has
   * frozen the server. Returns none if the application's transactions obey a freeze anyway.
   */
  default List<SqlStatement> failIfFrozen() {
    return List.of();
  }

  /** Returns a null-safe equality condition. */
  default String nullSafeEquals(String one, String other) {
    return one + " IS NOT DISTINCT FROM " + other;
  }

  /**
   * Returns a condition that matches {@code column} against a regular expression, which is passed
   * as a JDBC parameter.
   */
  default String regexCondition(String column) {
    return column + " REGEXP " + stringPlaceholder();
  }

  /** Returns an expression that compares and sorts a text column in binary order. */
  default String inBinaryOrder(String column) {
    return column;
  }

  /** Returns whether a regular expression's character classes may contain non-ASCII characters. */
  default boolean hasUnicodeRegexClasses() {
    return false;
  }

  /**
   * Returns a condition that bypasses the database's query result cache, or "" if none is needed.
   * Every SELECT appends the condition, so that results are never stale.
   */
  default String noCacheCondition() {
    return "";
  }

  /** Returns whether a subquery runs again for each row, even if it does not depend on the row. */
  default boolean repeatsSubqueries() {
    return false;
  }

  /**
   * Returns SQL that runs a SELECT without JIT compilation and yields its rows as the second
   * result, or null if the database compiles no queries.
   */
  default @Nullable String withoutJit(String select) {
    return null;
  }

  /** Adapts a SELECT, if necessary, so that it sees the commits of other cluster nodes. */
  default String withClusterSync(String select) {
    return select;
  }

  /**
   * Adapts a locking SELECT, if necessary, so that it can also lock rows that have changed since
   * the transaction's snapshot.
   */
  default String withLatestRowLocks(String select) {
    return select;
  }

  /**
   * Returns the statements that insert a row with a generated {@code id}. The handler {@code
   * number} receives the generated id.
   */
  default List<SqlStatement> nextIdentity(String table, RowHandler number) {
    String sql = "INSERT INTO " + table + " (id) VALUES (DEFAULT) RETURNING id";
    return List.of(Select.of(sql, number));
  }

  /**
   * Returns the statements that advance the identity column {@code id} past {@code number}. The
   * counter never moves backwards.
   */
  List<SqlStatement> advanceIdentity(String table, long number);

  /**
   * Returns the statements that make {@code number} the next value of the identity column {@code
   * id}.
   */
  default List<SqlStatement> restartIdentity(String table, long number) {
    return List.of(new Simple("ALTER TABLE " + table + " ALTER COLUMN id RESTART WITH " + number));
  }

  /** Converts a timestamp to a JDBC parameter value. */
  default Object toParameter(Instant time) {
    return time.atOffset(ZoneOffset.UTC);
  }

  /** Converts a string to the JDBC parameter value that {@link #stringPlaceholder()} expects. */
  default String toParameter(String text) {
    return text;
  }

  /** Returns the SQL expression for a string parameter. */
  default String stringPlaceholder() {
    return "?";
  }

  /**
   * Returns the select-list expression for a column, in the form that {@link #readString(ResultSet,
   * int)} and {@link #readInstant} expect.
   */
  default String selectExpression(SqlType type, String column) {
    return column;
  }

  /** Reads a string column of the current row. */
  default @Nullable String readString(ResultSet results, int column) throws SQLException {
    return results.getString(column);
  }

  /** Reads a timestamp column of the current row. */
  default @Nullable Instant readInstant(ResultSet results, int column) throws SQLException {
    OffsetDateTime time = results.getObject(column, OffsetDateTime.class);
    return time == null ? null : time.toInstant();
  }
}
