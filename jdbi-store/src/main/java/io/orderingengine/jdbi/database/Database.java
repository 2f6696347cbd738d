package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.sql.ArrayEncoding;
import io.orderingengine.jdbi.sql.IdRange;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.RowHandler;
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

/**
 * The behavior that differs between the supported databases: startup checks, schema metadata,
 * sessions, transactions and locking. {@code SqlSyntax} generates the SQL text, {@code
 * SqlErrorClassifier} interprets errors, and {@link MigrationSupport} supports schema upgrades.
 * Implementations are thread-safe.
 */
public interface Database {
  /** Returns the name of the resource folder that contains this database's migration scripts. */
  String scriptFolder();

  /**
   * Checks the server's version and settings.
   *
   * @return an instance that is configured for the features of the server and driver
   * @throws IllegalStateException if the store could not keep its guarantees; the message explains
   *     the fix
   */
  Database check(Handle handle) throws SQLException;

  /**
   * Logs a warning if the server may lose acknowledged commits, or may not see commits made on
   * other cluster nodes.
   */
  default void warnAboutSettings(Handle handle) {}

  /**
   * Logs a warning about settings that are unsafe only when commands join the application's
   * transactions.
   */
  default void warnAboutJoining(Handle handle) {}

  /** Returns the connection's schema, or null if it has none. */
  default @Nullable String schema(Handle handle) throws SQLException {
    return handle.getConnection().getSchema();
  }

  /**
   * Returns a query for the table, name and condition of every check constraint in a schema,
   * regardless of the table's owner.
   */
  String checkConstraintsQuery();

  /** Returns a table's foreign keys, as {@link java.sql.DatabaseMetaData#getImportedKeys} does. */
  default ResultSet foreignKeys(Connection connection, String catalog, String schema, String table)
      throws SQLException {
    return connection.getMetaData().getImportedKeys(catalog, schema, table);
  }

  /**
   * Configures the session so that DDL statements time out quickly on a table that is in use.
   * Needed only where the transaction's lock timeout does not apply to DDL.
   *
   * @return an action that restores the session
   */
  default SavedSettings limitDdlLockWait(Handle handle) throws SQLException {
    return () -> {};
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
   * Returns a condition that matches {@code column} against a regular expression, which is passed
   * as a JDBC parameter.
   */
  default String regexCondition(String column) {
    return column + " REGEXP " + stringPlaceholder();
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

  /**
   * Returns whether an INSERT locks the rows that its foreign keys reference, and so blocks updates
   * of those rows.
   */
  default boolean insertsLockReferencedRows() {
    return false;
  }

  /**
   * Returns whether the driver can be configured to report an update's changed rows instead of its
   * matched rows.
   */
  default boolean mayCountOnlyChangedRows() {
    return false;
  }

  /** Returns the clause that limits a SELECT's row count. The limit is a JDBC parameter. */
  default String limitClause() {
    return " FETCH FIRST ? ROWS ONLY";
  }

  /** Returns the clause that makes a SELECT take the same row locks as an UPDATE. */
  default String lockClause() {
    return " FOR UPDATE";
  }

  /**
   * Returns the statements that insert a row with a generated {@code id}, and pass that id to
   * {@code number}.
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

  /**
   * Returns a query that evaluates an expression over an id range. If the database or the store
   * caches statements, the SQL text is the same for all ranges.
   *
   * @param expression a format string with {@code %1$s} and {@code %2$s} for the first and last id
   */
  Select<?> selectOverRange(String expression, IdRange range, RowHandler value);

  /** Returns an INSERT that adds one row per batch item. */
  String insert(String table, List<? extends SqlColumn<?>> columns);

  /**
   * Returns an UPDATE that changes one row (alias {@code t}) per batch item (alias {@code d}). The
   * first column identifies the row.
   *
   * @param set the assignments; their columns of {@code d} must be named differently from the
   *     columns of {@code t}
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

  /** Returns the SQL expression for a column of the current batch item. */
  default String itemColumn(SqlColumn<?> column) {
    return "d." + column.name();
  }

  /** Returns a null-safe equality condition. */
  default String nullSafeEquals(String one, String other) {
    return one + " IS NOT DISTINCT FROM " + other;
  }

  /**
   * Returns a condition that bypasses the database's query result cache, or "" if none is needed.
   * Every SELECT appends the condition, so that results are never stale.
   */
  default String noCacheCondition() {
    return "";
  }

  /** Returns {@code select}, modified if necessary to see the commits of other cluster nodes. */
  default String withClusterSync(String select) {
    return select;
  }

  /** Returns the statements that begin a transaction whose queries all see the same snapshot. */
  default List<Simple> beginSnapshot(Timeouts timeouts) {
    return beginRead(timeouts);
  }

  /** Returns the statements that end a transaction begun with {@link #beginSnapshot}. */
  default List<Simple> endSnapshot() {
    return List.of(Simple.ROLLBACK);
  }

  /**
   * Returns the statements that begin a read transaction. The transaction uses a single snapshot if
   * the database provides one at no extra cost.
   */
  List<Simple> beginRead(Timeouts timeouts);

  /**
   * Returns the statements that begin a write transaction. The transaction has a lock timeout but
   * no statement timeout, because a statement timeout could fire after the server has committed.
   */
  List<Simple> beginWrite(Timeouts timeouts);

  /** Executes the statements, in one round trip if the database supports that. */
  void send(Connection connection, Timeouts timeouts, List<? extends SqlStatement> statements)
      throws SQLException;

  /**
   * Returns the settings for running one step of a command in the application's open transaction.
   *
   * @param isLockingQuery whether the step is a query that locks its rows
   */
  JoinedStepSettings joinedSettings(Handle handle, boolean isLockingQuery) throws SQLException;

  /**
   * Returns a statement that queues a joined transaction behind the other writers of a hot row, or
   * null if waiting for the row lock is just as cheap.
   */
  default @Nullable Select<?> hotRowQueue(String table, long id) {
    return null;
  }

  /**
   * Discards the work of the application's transaction. Where the database supports it, further
   * writes fail until the application ends the transaction.
   */
  void abort(Statement statement) throws SQLException;

  /**
   * Returns whether locking reads can see past a transaction's snapshot; see {@link
   * JoinedStepSettings.ReadVisibility#SNAPSHOT_UNLESS_LOCKING}.
   */
  default boolean hasLockingReads() {
    return false;
  }

  /**
   * Returns a locking {@code select}, modified if necessary to lock rows that have changed since
   * the transaction's snapshot.
   */
  default String withLatestRowLocks(String select) {
    return select;
  }

  /**
   * Returns the lock that serializes the write transactions of this process, if the database needs
   * one.
   */
  default WriteLock writeLock() {
    return WriteLock.NONE;
  }

  /** Returns whether a JDBC query timeout can be set without changing the session's settings. */
  default boolean supportsQueryTimeout() {
    return true;
  }

  /**
   * Returns the group commit settings that were fastest in benchmarks, regardless of server size.
   */
  default Grouping grouping() {
    return Grouping.between(2, 32, 2_000);
  }

  /**
   * Configures a connection for the store, and returns the original settings. The caller restores
   * autoCommit.
   */
  SavedSettings configure(Connection connection, Timeouts timeouts) throws SQLException;

  /** Returns the exception message for an error, including the likely cause if known. */
  default String message(SQLException e) {
    return e.getMessage() + " (SQL state " + e.getSQLState() + ")";
  }

  /**
   * Classifies an error. Callers handle {@linkplain SqlErrorKind#isGuardFailure failed guards}
   * first.
   */
  SqlErrorKind classify(SQLException e);

  /**
   * Returns whether the error proves that nothing was committed, even though COMMIT was sent in the
   * same round trip. This holds for constraint violations, out-of-range values, deadlocks and lock
   * timeouts.
   */
  boolean provesNotCommitted(SQLException e);

  /** A connection's original settings, saved so that they can be restored. */
  @FunctionalInterface
  interface SavedSettings {
    void restore() throws SQLException;
  }
}
