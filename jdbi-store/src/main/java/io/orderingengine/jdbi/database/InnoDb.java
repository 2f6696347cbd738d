package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.database.JoinedStepSettings.ReadVisibility;
import io.orderingengine.jdbi.sql.ByteEncoding;
import io.orderingengine.jdbi.sql.IdRange;
import io.orderingengine.jdbi.sql.JsonEncoding;
import io.orderingengine.jdbi.sql.LiteralEncoding;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Batch;
import io.orderingengine.jdbi.sql.SqlStatement.Insert;
import io.orderingengine.jdbi.sql.SqlStatement.RowHandler;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import io.orderingengine.jdbi.sql.SqlStatement.Update;
import io.orderingengine.jdbi.sql.SqlType;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The behavior shared by MariaDB and MySQL, which both use InnoDB tables. */
abstract sealed class InnoDb implements Database permits MariaDb, MySql {
  private static final String LOCK_TIMEOUT = "innodb_lock_wait_timeout";

  private static final String JOIN = " STRAIGHT_JOIN ";

  private final JsonEncoding json;
  private final Map<SqlErrorKind, Set<Integer>> errorKinds;
  private final Set<Integer> refusals;

  InnoDb(String collation, Map<SqlErrorKind, Set<Integer>> errorKinds, Set<Integer> refusals) {
    json = new JsonEncoding(collation);
    this.errorKinds = errorKinds;
    this.refusals = refusals;
  }

  @Override
  public final SqlErrorKind classify(SQLException e) {
    return SqlErrorKind.of(e, e.getErrorCode(), errorKinds);
  }

  @Override
  public final boolean provesNotCommitted(SQLException e) {
    return refusals.contains(e.getErrorCode());
  }

  @Override
  public void warnAboutSettings(Handle handle) {
    new ServerSettingsCheck(handle)
        .warnIf(
            "SELECT @@innodb_flush_log_at_trx_commit WHERE @@innodb_flush_log_at_trx_commit <> 1",
            "a server crash may lose acknowledged orders: set"
                + " innodb_flush_log_at_trx_commit to 1");
  }

  /** Checks the settings that MariaDB and MySQL have in common. */
  static void checkCommon(ServerSettingsCheck settings) {
    settings.rejectIf(
        "SELECT @@sql_select_limit FROM DUAL WHERE @@sql_select_limit < 18446744073709551615",
        "reads would miss rows: remove sql_select_limit from the session's settings");
  }

  /** Sets the table lock timeout to one second, the smallest usable value. */
  @Override
  public SavedSettings limitDdlLockWait(Handle handle) {
    long original = handle.createQuery("SELECT @@lock_wait_timeout").mapTo(long.class).one();
    handle.execute("SET lock_wait_timeout = 1");
    return () -> handle.execute("SET lock_wait_timeout = " + original);
  }

  /**
   * Queries the server for the current database, because drivers can be configured to report it as
   * either a catalog or a schema.
   */
  @Override
  public @Nullable String schema(Handle handle) {
    return handle.createQuery("SELECT DATABASE()").mapTo(String.class).findFirst().orElse(null);
  }

  @Override
  public final String toParameter(Instant time) {
    return JsonEncoding.escapeFree(SqlType.TIME, time);
  }

  @Override
  public final String toParameter(String text) {
    return JsonEncoding.escapeFree(SqlType.TEXT, text);
  }

  @Override
  public final String stringPlaceholder() {
    return json.decoded("?");
  }

  @Override
  public final String selectExpression(SqlType type, String column) {
    return ByteEncoding.selected(type, column);
  }

  @Override
  public final @Nullable String readString(ResultSet results, int column) throws SQLException {
    return ByteEncoding.text(results, column);
  }

  @Override
  public final @Nullable Instant readInstant(ResultSet results, int column) throws SQLException {
    return ByteEncoding.time(results, column);
  }

  /** Preserves the session's {@code LAST_INSERT_ID()}, which the application may still need. */
  @Override
  public List<SqlStatement> nextIdentity(String table, RowHandler number) {
    return List.of(
        new Simple("SET @ordering_id = LAST_INSERT_ID()"),
        new Simple("INSERT INTO " + table + " (id) VALUES (DEFAULT)"),
        Select.of("SELECT LAST_INSERT_ID()", number),
        new Simple("SET last_insert_id = @ordering_id, @ordering_id = NULL"));
  }

  /** Inlines the range as literals, because only constants guarantee an index lookup. */
  @Override
  public Select<?> selectOverRange(String expression, IdRange range, RowHandler value) {
    return Select.of("SELECT " + expression.formatted(range.first(), range.last()), value);
  }

  @Override
  public List<SqlStatement> advanceIdentity(String table, long number) {
    return List.of(new Simple("INSERT IGNORE INTO " + table + " (id) VALUES (" + number + ")"));
  }

  /**
   * Inserts a row with id {@code number - 1}, because ALTER TABLE would commit the transaction
   * implicitly.
   */
  @Override
  public List<SqlStatement> restartIdentity(String table, long number) {
    return advanceIdentity(table, number - 1);
  }

  @Override
  public String itemColumn(SqlColumn<?> column) {
    return json.decoded(column);
  }

  @Override
  public String insert(String table, List<? extends SqlColumn<?>> columns) {
    return "INSERT INTO " + table + " (" + SqlColumn.names(columns) + ") VALUES ?";
  }

  @Override
  public String update(
      String table, List<? extends SqlColumn<?>> columns, String set, String guard) {
    return "UPDATE %s%s%s AS t FORCE INDEX (PRIMARY) SET %s WHERE t.%s = d.%5$s AND %s"
        .formatted(json.table(columns), JOIN, table, set, columns.get(0).name(), guard);
  }

  @Override
  public String delete(String table, List<? extends SqlColumn<?>> columns) {
    return "DELETE t FROM " + joinItems(table, columns, columns, true);
  }

  @Override
  public String fromClause(String table, String join, List<? extends SqlColumn<?>> columns) {
    boolean byId = SqlColumn.names(columns).equals("id");
    return " FROM " + joinItems(table, columns, columns, byId) + join;
  }

  /**
   * Joins the batch items {@code d} to their rows {@code t}. The join order is forced, because the
   * planner might otherwise scan a small table and lock unrelated rows.
   */
  private String joinItems(
      String table,
      List<? extends SqlColumn<?>> columns,
      List<? extends SqlColumn<?>> keys,
      boolean byPrimaryKey) {
    return json.table(columns)
        + JOIN
        + table
        + (byPrimaryKey ? " AS t FORCE INDEX (PRIMARY) ON " : " AS t ON ")
        + keys.stream()
            .map(key -> "t." + key.name() + " = " + itemColumn(key))
            .collect(Collectors.joining(" AND "));
  }

  @Override
  public boolean insertsLockReferencedRows() {
    return true;
  }

  @Override
  public boolean mayCountOnlyChangedRows() {
    return true;
  }

  @Override
  public String nullSafeEquals(String one, String other) {
    return one + " <=> " + other;
  }

  @Override
  public List<Simple> beginRead(Timeouts timeouts) {
    return begin("REPEATABLE READ", "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY");
  }

  @Override
  public List<Simple> beginWrite(Timeouts timeouts) {
    return begin("READ COMMITTED", "START TRANSACTION READ WRITE");
  }

  /**
   * Returns the statements that begin a transaction. They start with a ROLLBACK, because a failed
   * compound statement leaves its transaction open, and that work would become part of the new
   * transaction.
   */
  private static List<Simple> begin(String isolation, String start) {
    return List.of(
        Simple.ROLLBACK,
        new Simple("SET TRANSACTION ISOLATION LEVEL " + isolation),
        new Simple(start));
  }

  /**
   * Returns whether all statements are {@link Simple}. Such statements are sent without per-call
   * timeouts, because they never wait and may themselves set timeouts that must persist.
   */
  static boolean areSimple(List<? extends SqlStatement> statements) {
    return statements.stream().allMatch(Simple.class::isInstance);
  }

  /** Returns the statement's SQL with its batch items inlined as literals. */
  static String inlinedSql(SqlStatement statement) {
    if (statement instanceof Insert<?> insert) {
      return insert.sql().replace("?", LiteralEncoding.rows(insert));
    }
    if (statement instanceof Update<?> update && update.items().size() == 1) {
      String alone = update.sql().substring(update.sql().indexOf(JOIN) + JOIN.length());
      return "UPDATE " + LiteralEncoding.inlineSingleItem(alone, update);
    }
    return statement instanceof Batch<?> batch
        ? statement.sql().replace("?", JsonEncoding.literal(batch))
        : statement.sql();
  }

  static void read(Statement statement, Select<?> select) throws SQLException {
    try (ResultSet results = statement.getResultSet()) {
      while (results.next()) {
        select.each().take(results);
      }
    }
  }

  /** Rounds up to whole seconds, the unit of InnoDB's lock timeout. */
  static long seconds(Duration time) {
    return time.plusMillis(999).toSeconds();
  }

  @Override
  public SavedSettings configure(Connection connection, Timeouts timeouts) throws SQLException {
    return timeouts.applyNetworkTimeout(connection);
  }

  @Override
  public boolean hasLockingReads() {
    return true;
  }

  /**
   * Sets the session's lock timeout only if a query may wait for locks, as locking queries and all
   * queries at SERIALIZABLE do. Unlike writes, queries are sent without a timeout of their own.
   *
   * <p>Lock waits are not split into slices: InnoDB detects deadlocks immediately, a rollback to a
   * savepoint releases no locks, and the step would lose its place in the lock queue.
   */
  @Override
  public JoinedStepSettings joinedSettings(Handle handle, boolean isLockingQuery)
      throws SQLException {
    int isolation = handle.getConnection().getTransactionIsolation();
    ReadVisibility reads =
        switch (isolation) {
          case Connection.TRANSACTION_REPEATABLE_READ -> ReadVisibility.SNAPSHOT_UNLESS_LOCKING;
          case Connection.TRANSACTION_SERIALIZABLE -> ReadVisibility.LATEST;
          default -> ReadVisibility.at(isolation);
        };
    if (!isLockingQuery && isolation != Connection.TRANSACTION_SERIALIZABLE) {
      return new JoinedStepSettings(() -> reads, timeouts -> List.of(), List.of(), List.of(), null);
    }
    long original = handle.createQuery("SELECT @@SESSION." + LOCK_TIMEOUT).mapTo(long.class).one();
    List<Simple> restore = lockTimeout(original);
    return new JoinedStepSettings(
        () -> reads, timeouts -> lockTimeout(seconds(timeouts.lock())), restore, restore, null);
  }

  @Override
  public void abort(Statement statement) throws SQLException {
    statement.execute("ROLLBACK");
    statement.execute("START TRANSACTION READ ONLY");
  }

  private static List<Simple> lockTimeout(long seconds) {
    return List.of(new Simple("SET " + LOCK_TIMEOUT + " = " + seconds));
  }
}
