package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.sql.ArrayEncoding;
import io.orderingengine.jdbi.sql.IdRange;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.EachRow;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import io.orderingengine.jdbi.sql.SqlType;
import io.orderingengine.spi.Grouping;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The differences between the supported databases. Thread-safe. */
public interface Database {
  /** Returns the folder with the database's scripts. */
  String folder();

  /**
   * Checks the version and settings of the database behind a connection.
   *
   * @return the database, configured for what the connection supports
   * @throws IllegalStateException if the store could not keep its guarantees; the message says how
   *     to fix it
   */
  Database check(Handle handle) throws SQLException;

  /**
   * Logs a warning if the server may lose transactions after it has acknowledged them, or may not
   * see those of other servers.
   */
  default void warn(Handle handle) {}

  /** Logs a warning if this is so only in transactions of the host. */
  default void warnHost(Handle handle) {}

  /** Returns the connection's schema, or null if it has none. */
  default @Nullable String schema(Handle handle) throws SQLException {
    return handle.getConnection().getSchema();
  }

  /**
   * Returns a query for the table, name and condition of every check constraint in a schema,
   * whoever owns it.
   */
  String checks();

  /** Returns a table's foreign keys, as {@link java.sql.DatabaseMetaData#getImportedKeys} does. */
  default ResultSet foreignKeys(Connection connection, String catalog, String schema, String table)
      throws SQLException {
    return connection.getMetaData().getImportedKeys(catalog, schema, table);
  }

  /**
   * Makes changes of tables give up soon in this session, if others use the table, and returns what
   * undoes that. For databases where the lock timeout of a transaction is not enough.
   */
  default Settings waitBriefly(Handle handle) throws SQLException {
    return () -> {};
  }

  /** Converts a time to a JDBC parameter. */
  default Object argument(Instant time) {
    return time.atOffset(ZoneOffset.UTC);
  }

  /** Converts a text to a JDBC parameter, for {@link #text()}. */
  default String argument(String text) {
    return text;
  }

  /** Returns the expression for a text that is a JDBC parameter. */
  default String text() {
    return "?";
  }

  /** Returns the condition that a column matches the regular expression of a JDBC parameter. */
  default String matches(String column) {
    return column + " REGEXP " + text();
  }

  /** Returns the expression that selects a column, for {@link #text} and {@link #time} to read. */
  default String selected(SqlType type, String column) {
    return column;
  }

  /** Reads a text from a column of the current row. */
  default @Nullable String text(ResultSet results, int column) throws SQLException {
    return results.getString(column);
  }

  /** Reads a time from a column of the current row. */
  default @Nullable Instant time(ResultSet results, int column) throws SQLException {
    OffsetDateTime time = results.getObject(column, OffsetDateTime.class);
    return time == null ? null : time.toInstant();
  }

  /** Returns whether an insert keeps others from updating the rows that it references. */
  default boolean insertsLockReferencedRows() {
    return false;
  }

  /**
   * Returns whether the driver may be configured to count only rows that an update has really
   * changed.
   */
  default boolean mayCountOnlyChangedRows() {
    return false;
  }

  /** Returns the clause that limits a SELECT to a number of rows, which is its parameter. */
  default String first() {
    return " FETCH FIRST ? ROWS ONLY";
  }

  /** Returns the clause that makes a SELECT lock its rows as an update would. */
  default String lock() {
    return " FOR UPDATE";
  }

  /**
   * Returns the statements that insert a row with the next value of the identity column {@code id},
   * and read that value.
   */
  default List<SqlStatement> next(String table, EachRow number) {
    String sql = "INSERT INTO " + table + " (id) VALUES (DEFAULT) RETURNING id";
    return List.of(Select.of(sql, number));
  }

  /** Returns the statements that move the identity column {@code id} past a number, never back. */
  List<SqlStatement> skip(String table, long number);

  /** Returns the statements that let the identity column {@code id} go on with a number. */
  default List<SqlStatement> restart(String table, long number) {
    return List.of(new Simple("ALTER TABLE " + table + " ALTER COLUMN id RESTART WITH " + number));
  }

  /**
   * Returns a query for the value of an expression. If the database or the store caches statements,
   * its text is the same for all ranges.
   *
   * @param expression has {@code %1$s} and {@code %2$s} for the ends of the range
   */
  Select<?> select(String expression, IdRange range, EachRow value);

  /** Returns an INSERT of one row per item. */
  String insert(String table, List<? extends SqlColumn<?>> columns);

  /**
   * Returns an UPDATE of the row {@code t} that each item {@code d} identifies by its first column.
   *
   * @param set the assignments; no column of {@code d} has the name of one of {@code t}
   * @param guard the condition on {@code t} and {@code d} that every row must meet
   */
  String update(String table, List<? extends SqlColumn<?>> columns, String set, String guard);

  /** Returns a DELETE of the rows that the items identify. */
  default String delete(String table, List<? extends SqlColumn<?>> columns) {
    return "DELETE" + from(table, "", columns);
  }

  /**
   * Returns the FROM clause for the rows {@code t} that the items identify. More conditions may
   * follow.
   *
   * @param join the joins to other tables, or ""
   */
  default String from(String table, String join, List<? extends SqlColumn<?>> columns) {
    return ArrayEncoding.from(table, join, columns);
  }

  /**
   * Returns the join of another table in a FROM clause.
   *
   * @param alias the alias of the table
   * @param column the column that must equal the key
   * @param key a column of an earlier table, with its alias
   */
  default String join(String table, String alias, String column, String key) {
    return " JOIN %s AS %s ON %2$s.%s = %s".formatted(table, alias, column, key);
  }

  /** Returns the expression for a column of an item. */
  default String item(SqlColumn<?> column) {
    return "d." + column.name();
  }

  /** Returns a comparison of two values in which null equals null. */
  default String equal(String one, String other) {
    return one + " IS NOT DISTINCT FROM " + other;
  }

  /** Returns a condition to append to every SELECT, so that it does not return stale results. */
  default String fresh() {
    return "";
  }

  /** Returns a SELECT that also sees what other servers of a cluster have committed. */
  default String latest(String select) {
    return select;
  }

  /** Returns the statements that begin a transaction whose queries all see the same snapshot. */
  default List<Simple> beginSnapshot(Timeouts timeouts) {
    return beginRead(timeouts);
  }

  /** Returns the statements that end such a transaction. */
  default List<Simple> endSnapshot() {
    return List.of(Simple.ROLLBACK);
  }

  /**
   * Returns the statements that begin a read transaction, with one snapshot where that costs
   * nothing.
   */
  List<Simple> beginRead(Timeouts timeouts);

  /**
   * Returns the statements that begin a write transaction. It waits for locks for at most the lock
   * timeout. It has no statement timeout, which could strike after the server has committed.
   */
  List<Simple> beginCommit(Timeouts timeouts);

  /** Sends the statements, in one round trip if the database can. */
  void send(Connection connection, Timeouts timeouts, List<? extends SqlStatement> statements)
      throws SQLException;

  /**
   * Returns how a step can join an open transaction of the host.
   *
   * @param isLockingQuery whether the step is a query that locks its rows
   */
  JoinSettings join(Handle handle, boolean isLockingQuery) throws SQLException;

  /**
   * Returns a statement with which a joined step waits for its turn to update a hot row, or null if
   * waiting for the row itself is as cheap.
   */
  default @Nullable Select<?> queueFor(String table, long id) {
    return null;
  }

  /**
   * Discards the work of the host's transaction. If the database can, it also refuses writes until
   * the host ends the transaction.
   */
  void abort(Statement statement) throws SQLException;

  /** Returns whether {@link JoinSettings.Reads#SNAPSHOT_UNLESS_LOCKING} is possible. */
  default boolean hasLockingReads() {
    return false;
  }

  /** Returns the text to send for a query that locks its rows. */
  default String locking(String select) {
    return select;
  }

  /**
   * Returns the lock that serializes the write transactions of this process, if the database needs
   * one.
   */
  default WriteLock writeLock() {
    return WriteLock.NONE;
  }

  /**
   * Returns whether the driver can cancel a query in the server after a time, without changing the
   * session.
   */
  default boolean cancelsQueries() {
    return true;
  }

  /** Returns the grouping of commits that was fastest in benchmarks, on servers of any size. */
  default Grouping grouping() {
    return Grouping.between(2, 32, 2_000);
  }

  /**
   * Configures a connection for the store, and returns the original settings. The caller restores
   * autoCommit.
   */
  Settings settings(Connection connection, Timeouts timeouts) throws SQLException;

  /** Returns the message for an error, with its cause if that is known. */
  default String message(SQLException e) {
    return e.getMessage() + " (SQL state " + e.getSQLState() + ")";
  }

  /** Classifies an error that is no {@linkplain SqlErrorKind#isGuard failed guard}. */
  SqlErrorKind errorKind(SQLException e);

  /**
   * Returns whether an error proves that nothing was committed, although COMMIT was sent together
   * with the failed statement. Constraint violations, values out of range, deadlocks and lock
   * timeouts do.
   */
  boolean isRefusal(SQLException e);

  /** The original settings of a connection. */
  @FunctionalInterface
  interface Settings {
    void restore() throws SQLException;
  }
}
