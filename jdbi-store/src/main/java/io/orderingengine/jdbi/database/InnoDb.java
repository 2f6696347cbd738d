package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.database.JoinSettings.Reads;
import io.orderingengine.jdbi.sql.ByteEncoding;
import io.orderingengine.jdbi.sql.IdRange;
import io.orderingengine.jdbi.sql.JsonEncoding;
import io.orderingengine.jdbi.sql.LiteralEncoding;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Batch;
import io.orderingengine.jdbi.sql.SqlStatement.EachRow;
import io.orderingengine.jdbi.sql.SqlStatement.Insert;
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

/**
 * The common part of MariaDB and MySQL: InnoDB tables, times in UTC, and items sent as a JSON
 * literal.
 */
abstract sealed class InnoDb implements Database permits MariaDb, MySql {
  private static final String LOCK_TIMEOUT = "innodb_lock_wait_timeout";

  private static final String JOIN = " STRAIGHT_JOIN ";

  private final JsonEncoding json;
  private final Map<SqlErrorKind, Set<Integer>> errorKinds;
  private final Set<Integer> refusals;

  /**
   * Creates a database.
   *
   * @param collation the collation of the tables
   * @param refusals the errors that prove that nothing was committed
   */
  InnoDb(String collation, Map<SqlErrorKind, Set<Integer>> errorKinds, Set<Integer> refusals) {
    json = new JsonEncoding(collation);
    this.errorKinds = errorKinds;
    this.refusals = refusals;
  }

  @Override
  public final SqlErrorKind errorKind(SQLException e) {
    return SqlErrorKind.of(e, e.getErrorCode(), errorKinds);
  }

  @Override
  public final boolean isRefusal(SQLException e) {
    return refusals.contains(e.getErrorCode());
  }

  @Override
  public void warn(Handle handle) {
    new ServerSettings(handle)
        .warn(
            "SELECT @@innodb_flush_log_at_trx_commit WHERE @@innodb_flush_log_at_trx_commit <> 1",
            "a server crash may lose acknowledged orders: set"
                + " innodb_flush_log_at_trx_commit to 1");
  }

  /** Checks the settings that both databases have. */
  static void checkCommon(ServerSettings settings) {
    settings.refuse(
        "SELECT @@sql_select_limit FROM DUAL WHERE @@sql_select_limit < 18446744073709551615",
        "reads would miss rows: remove sql_select_limit from the session's settings");
  }

  /** A second is the least that it can wait for a table. */
  @Override
  public Settings waitBriefly(Handle handle) {
    long found = handle.createQuery("SELECT @@lock_wait_timeout").mapTo(long.class).one();
    handle.execute("SET lock_wait_timeout = 1");
    return () -> handle.execute("SET lock_wait_timeout = " + found);
  }

  /** Asks the server, because drivers can be told that a database is a catalog or a schema. */
  @Override
  public @Nullable String schema(Handle handle) {
    return handle.createQuery("SELECT DATABASE()").mapTo(String.class).findFirst().orElse(null);
  }

  @Override
  public final String argument(Instant time) {
    return JsonEncoding.word(SqlType.TIME, time);
  }

  @Override
  public final String argument(String text) {
    return JsonEncoding.word(SqlType.TEXT, text);
  }

  @Override
  public final String text() {
    return json.decoded("?");
  }

  @Override
  public final String selected(SqlType type, String column) {
    return ByteEncoding.selected(type, column);
  }

  @Override
  public final @Nullable String text(ResultSet results, int column) throws SQLException {
    return ByteEncoding.text(results, column);
  }

  @Override
  public final @Nullable Instant time(ResultSet results, int column) throws SQLException {
    return ByteEncoding.time(results, column);
  }

  /** Restores the session's LAST_INSERT_ID(), which the host may still need. */
  @Override
  public List<SqlStatement> next(String table, EachRow number) {
    return List.of(
        new Simple("SET @ordering_id = LAST_INSERT_ID()"),
        new Simple("INSERT INTO " + table + " (id) VALUES (DEFAULT)"),
        Select.of("SELECT LAST_INSERT_ID()", number),
        new Simple("SET last_insert_id = @ordering_id, @ordering_id = NULL"));
  }

  /** Writes the numbers into the text: only constants are sure to be looked up in an index. */
  @Override
  public Select<?> select(String expression, IdRange range, EachRow value) {
    return Select.of("SELECT " + expression.formatted(range.first(), range.last()), value);
  }

  @Override
  public List<SqlStatement> skip(String table, long number) {
    return List.of(new Simple("INSERT IGNORE INTO " + table + " (id) VALUES (" + number + ")"));
  }

  /** Inserts the number before it, because an ALTER would commit at once. */
  @Override
  public List<SqlStatement> restart(String table, long number) {
    return skip(table, number - 1);
  }

  @Override
  public String item(SqlColumn<?> column) {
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
    return "DELETE t FROM " + join(table, columns, columns, true);
  }

  @Override
  public String from(String table, String join, List<? extends SqlColumn<?>> columns) {
    boolean byId = SqlColumn.names(columns).equals("id");
    return " FROM " + join(table, columns, columns, byId) + join;
  }

  /**
   * Returns the items {@code d} joined to the rows {@code t} that they identify, in this order.
   * Left to itself, the planner may scan a small table and lock unrelated rows.
   */
  private String join(
      String table,
      List<? extends SqlColumn<?>> columns,
      List<? extends SqlColumn<?>> keys,
      boolean byPrimaryKey) {
    return json.table(columns)
        + JOIN
        + table
        + (byPrimaryKey ? " AS t FORCE INDEX (PRIMARY) ON " : " AS t ON ")
        + keys.stream()
            .map(key -> "t." + key.name() + " = " + item(key))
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
  public String equal(String one, String other) {
    return one + " <=> " + other;
  }

  @Override
  public List<Simple> beginRead(Timeouts timeouts) {
    return begin("REPEATABLE READ", "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY");
  }

  @Override
  public List<Simple> beginCommit(Timeouts timeouts) {
    return begin("READ COMMITTED", "START TRANSACTION READ WRITE");
  }

  /**
   * Rolls back first: when a compound statement fails, its transaction stays open and would become
   * part of this one.
   */
  private static List<Simple> begin(String isolation, String start) {
    return List.of(
        Simple.ROLLBACK,
        new Simple("SET TRANSACTION ISOLATION LEVEL " + isolation),
        new Simple(start));
  }

  /**
   * Returns whether all statements are simple. Those never wait, and may set timeouts that have to
   * last, so they are sent without timeouts.
   */
  static boolean areSimple(List<? extends SqlStatement> statements) {
    return statements.stream().allMatch(Simple.class::isInstance);
  }

  /** Returns the statement's text with its items as literals. */
  static String text(SqlStatement statement) {
    if (statement instanceof Insert<?> insert) {
      return insert.sql().replace("?", LiteralEncoding.rows(insert));
    }
    if (statement instanceof Update<?> update && update.items().size() == 1) {
      String alone = update.sql().substring(update.sql().indexOf(JOIN) + JOIN.length());
      return "UPDATE " + LiteralEncoding.one(alone, update);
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

  /** Rounds up to whole seconds, the unit of the lock timeout. */
  static long seconds(Duration time) {
    return time.plusMillis(999).toSeconds();
  }

  @Override
  public Settings settings(Connection connection, Timeouts timeouts) throws SQLException {
    return timeouts.limitNetwork(connection);
  }

  @Override
  public boolean hasLockingReads() {
    return true;
  }

  /**
   * After a transaction is lost, a read-only one takes its place until the host ends it. Queries
   * are sent without their own timeout, so the session's is set if they wait for locks, as all do
   * at SERIALIZABLE.
   *
   * <p>Waits are not sliced: InnoDB detects deadlocks at once, a rollback to a savepoint frees no
   * locks, and the step would lose its place in the queue.
   */
  @Override
  public JoinSettings join(Handle handle, boolean isLockingQuery) throws SQLException {
    int isolation = handle.getConnection().getTransactionIsolation();
    Reads reads =
        switch (isolation) {
          case Connection.TRANSACTION_REPEATABLE_READ -> Reads.SNAPSHOT_UNLESS_LOCKING;
          case Connection.TRANSACTION_SERIALIZABLE -> Reads.LATEST;
          default -> Reads.at(isolation);
        };
    if (!isLockingQuery && isolation != Connection.TRANSACTION_SERIALIZABLE) {
      return new JoinSettings(() -> reads, timeouts -> List.of(), List.of(), List.of(), null);
    }
    long found = handle.createQuery("SELECT @@SESSION." + LOCK_TIMEOUT).mapTo(long.class).one();
    List<Simple> restore = lockTimeout(found);
    return new JoinSettings(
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
