package io.orderingengine.jdbi.database.postgresql;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.JdbcStatements;
import io.orderingengine.jdbi.database.JoinedStepSettings;
import io.orderingengine.jdbi.database.MigrationSupport;
import io.orderingengine.jdbi.database.ServerSettingsCheck;
import io.orderingengine.jdbi.database.SqlErrorClassifier;
import io.orderingengine.jdbi.database.SqlErrorKind;
import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Support for PostgreSQL 15 or newer, with pgjdbc, which can send several parameterized statements
 * in one round trip.
 */
public final class PostgreSql implements Database {
  private static final int OLDEST = 15;

  /**
   * The SQL state of the error that the store's UPDATE statements raise deliberately when they
   * match fewer rows than expected.
   */
  private static final String DIVISION_BY_ZERO = "22012";

  /**
   * The message of an internal error that is caused by a bug in PostgreSQL 18.6 and earlier. The
   * error occurs when a transaction updates a row that is locked by foreign key checks, while an
   * earlier update of that row is being rolled back. The message is never localized.
   */
  private static final String CONCURRENT_ROLLBACK_MESSAGE = "more than one updating member";

  private static final String PROTOCOL_VIOLATION = "08P01";

  private static final SqlSyntax SYNTAX = new PostgreSqlSyntax();
  private static final SqlErrorClassifier ERRORS = new PostgreSqlErrorClassifier();

  private static final int MAX_CACHED_SQL = 1_000;

  /** The cached SQL text of each round trip, keyed by its statements and row counts. */
  private final Map<List<Object>, String> sqlCache = new ConcurrentHashMap<>();

  private final PostgreSqlStandbys standbys = new PostgreSqlStandbys();
  private final Duration deadlockTimeout;
  private final boolean mayQueue;

  /** Creates an instance that has not inspected the server's settings yet. */
  public PostgreSql() {
    this(Duration.ofSeconds(1), false);
  }

  private PostgreSql(Duration deadlockTimeout, boolean mayQueue) {
    this.mayQueue = mayQueue;
    this.deadlockTimeout = deadlockTimeout;
  }

  @Override
  public SqlSyntax syntax() {
    return SYNTAX;
  }

  @Override
  public SqlErrorClassifier errors() {
    return ERRORS;
  }

  @Override
  public MigrationSupport migrations() {
    return new PostgreSqlMigrationSupport();
  }

  @Override
  public String scriptFolder() {
    return "postgresql";
  }

  @Override
  public Database check(Handle handle) throws SQLException {
    int version = handle.getConnection().getMetaData().getDatabaseMajorVersion();
    if (version < OLDEST) {
      throw new IllegalStateException(
          "PostgreSQL " + OLDEST + " or newer is required, but the version is " + version);
    }
    new ServerSettingsCheck(handle)
        .rejectIf(
            "SELECT e FROM current_setting('server_encoding') AS e WHERE e <> 'UTF8'",
            "the database cannot store all characters: create one with ENCODING 'UTF8'");
    requireMultiStatements(handle.getConnection());
    var checked =
        new PostgreSql(
            PostgreSqlSettings.deadlockTimeout(handle), PostgreSqlHotRowQueue.isPermitted(handle));
    checked.standbys.inspect(handle);
    return checked;
  }

  /** Checks that the driver can send statements with different result columns in one round trip. */
  private static void requireMultiStatements(Connection connection) throws SQLException {
    try (PreparedStatement both = connection.prepareStatement("SELECT 1; SELECT 1, 2")) {
      both.execute();
    } catch (SQLException e) {
      if (PROTOCOL_VIOLATION.equals(e.getSQLState())) {
        throw new IllegalStateException(
            "with prepareThreshold=-1, pgjdbc cannot send several statements at once: remove it from"
                + " the URL",
            e);
      }
      throw e;
    }
  }

  @Override
  public void warnAboutSettings(Handle handle) {
    new ServerSettingsCheck(handle)
        .warnIf(
            "SELECT s FROM current_setting('synchronous_commit') AS s WHERE s = 'off'",
            "a server crash may lose acknowledged orders: set" + " synchronous_commit to on");
  }

  /**
   * Returns a query on the system catalog, because the information schema shows only the
   * constraints of tables that the current role owns.
   */
  @Override
  public String readOnlyQuery() {
    return "SELECT pg_is_in_recovery() OR reset_val = 'on' FROM pg_settings"
        + " WHERE name = 'default_transaction_read_only'";
  }

  @Override
  public String checkConstraintsQuery() {
    return "SELECT t.relname, c.conname, pg_get_expr(c.conbin, c.conrelid)"
        + " FROM pg_constraint AS c JOIN pg_class AS t ON t.oid = c.conrelid"
        + " JOIN pg_namespace AS n ON n.oid = c.connamespace"
        + " WHERE c.contype = 'c' AND n.nspname = ?";
  }

  @Override
  public String rightsQuery(Handle handle) {
    return "SELECT t.relname, has_any_column_privilege(t.oid, 'SELECT'),"
        + " has_any_column_privilege(t.oid, 'INSERT'), has_any_column_privilege(t.oid, 'UPDATE'),"
        + " has_table_privilege(t.oid, 'DELETE')"
        + " FROM pg_class AS t"
        + " WHERE t.relname LIKE ? AND t.relkind IN ('r', 'p') AND pg_table_is_visible(t.oid)";
  }

  /** An insert needs no right on the sequence, but skipping ids after a failover does. */
  @Override
  public @Nullable String deniedSequence(Handle handle, String table) {
    return handle
        .select(
            "SELECT s FROM pg_get_serial_sequence(CAST(to_regclass(?) AS TEXT), 'id') AS s"
                + " WHERE NOT (has_sequence_privilege(s, 'USAGE, UPDATE')"
                + " AND has_sequence_privilege(s, 'USAGE, SELECT'))",
            table)
        .mapTo(String.class)
        .findOne()
        .orElse(null);
  }

  @Override
  public List<Simple> beginRead(Timeouts timeouts) {
    return begin(
        "REPEATABLE READ, READ WRITE", PostgreSqlSettings.set(timeouts.answer(), timeouts));
  }

  @Override
  public List<Simple> beginQuery(Timeouts timeouts) {
    return begin("REPEATABLE READ", PostgreSqlSettings.set(timeouts.answer(), timeouts));
  }

  /**
   * Begins the transaction with JIT compilation disabled. A generic plan expects to read a tenth of
   * the table, which is costly enough to trigger JIT compilation. The query would then be compiled
   * again for each chunk of rows.
   */
  @Override
  public List<Simple> beginSnapshot(Timeouts timeouts) {
    List<Simple> begin = new ArrayList<>(beginRead(timeouts));
    begin.add(new Simple("SELECT " + PostgreSqlSettings.local("jit", "off")));
    return begin;
  }

  @Override
  public List<Simple> beginWrite(Timeouts timeouts) {
    return begin("READ COMMITTED, READ WRITE", PostgreSqlSettings.setForCommit(timeouts));
  }

  @Override
  public List<Simple> continueWrite(Timeouts timeouts) {
    return List.of(PostgreSqlSettings.setForCommit(timeouts));
  }

  /**
   * Returns the statements that begin a transaction and apply the store's settings to that
   * transaction only.
   */
  private static List<Simple> begin(String modes, Simple settings) {
    return List.of(new Simple("BEGIN ISOLATION LEVEL " + modes), settings);
  }

  @Override
  public List<SqlStatement> replicationBarrier() {
    return standbys.barrier();
  }

  @Override
  public boolean probesStandbys() {
    return true;
  }

  @Override
  public List<Simple> rollbackOfCommit() {
    return List.of(Simple.ROLLBACK, PostgreSqlStandbys.PROBE);
  }

  @Override
  public JoinedStepSettings joinedSettings(Handle handle, boolean isLockingQuery) {
    return PostgreSqlSettings.join(handle, deadlockTimeout);
  }

  @Override
  public @Nullable Select<?> hotRowQueue(String table, long id) {

    return mayQueue ? PostgreSqlHotRowQueue.enter(table, id) : null;
  }

  /**
   * Aborts the transaction by raising an error, which preserves the application's savepoints. If
   * pgjdbc is configured with {@code autosave=always}, errors do not abort a transaction. In that
   * case, this method rolls the transaction back.
   */
  @Override
  public void abort(Statement statement) throws SQLException {
    if (!succeeds(statement, "SELECT CAST('the transaction cannot be completed' AS INTEGER)")
        && succeeds(statement, "SELECT 1")) {
      statement.execute("ROLLBACK; BEGIN READ ONLY");
    }
  }

  private static boolean succeeds(Statement statement, String sql) {
    try {
      statement.execute(sql);
      return true;
    } catch (SQLException failed) {
      return false;
    }
  }

  @Override
  public void send(
      Connection connection, Timeouts timeouts, List<? extends SqlStatement> statements)
      throws SQLException {
    List<PostgreSqlCombinedStatement> steps = PostgreSqlCombinedStatement.of(statements);
    String sql = cachedSql(steps);
    try (PreparedStatement statement =
        JdbcStatements.fetchingAllRows(connection.prepareStatement(sql))) {
      int next = 1;
      for (PostgreSqlCombinedStatement step : steps) {
        next = step.bind(statement, next);
      }
      statement.execute();
      for (PostgreSqlCombinedStatement step : steps) {
        if (step.parts().get(0) instanceof Select<?> select) {
          JdbcStatements.read(statement, select);
        }
        standbys.observe(step.parts().get(0), statement);
        statement.getMoreResults();
      }
      if (statements.contains(Simple.COMMIT)) {
        standbys.requireConfirmed(statement);
      }
    } catch (SQLException e) {
      throw isGuardFailure(e) ? SqlErrorKind.guardFailure(e) : e;
    }
  }

  /**
   * Returns whether the error means that a row changed concurrently, so that the command should
   * read again and retry.
   */
  private static boolean isGuardFailure(SQLException e) {
    return DIVISION_BY_ZERO.equals(e.getSQLState())
        || String.valueOf(e.getMessage()).contains(CONCURRENT_ROLLBACK_MESSAGE);
  }

  /**
   * Returns the combined SQL text of the statements. The text is cached, because building it is
   * slower than a lookup.
   */
  private String cachedSql(List<PostgreSqlCombinedStatement> steps) {
    List<Object> cacheKey = new ArrayList<>();
    steps.forEach(step -> cacheKey.addAll(step.cacheKey()));
    String cached = sqlCache.get(cacheKey);
    if (cached != null) {
      return cached;
    }
    String text =
        steps.stream().map(PostgreSqlCombinedStatement::sql).collect(Collectors.joining(";\n"));
    if (sqlCache.size() >= MAX_CACHED_SQL) {
      sqlCache.clear();
    }
    sqlCache.put(cacheKey, text);
    return text;
  }

  /**
   * Enables auto-commit, because the driver would otherwise begin transactions itself. Server
   * settings do not have to be restored, because the store sets them for one transaction at a time.
   */
  @Override
  public SavedSettings configure(Connection connection, Timeouts timeouts) throws SQLException {
    connection.setAutoCommit(true);
    return timeouts.applyNetworkTimeout(connection);
  }
}
