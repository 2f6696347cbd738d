package io.orderingengine.jdbi.database.innodb;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.JdbcStatements;
import io.orderingengine.jdbi.database.MigrationSupport;
import io.orderingengine.jdbi.database.ResponseToken;
import io.orderingengine.jdbi.database.ServerSettingsCheck;
import io.orderingengine.jdbi.database.SqlErrorClassifier;
import io.orderingengine.jdbi.database.SqlErrorKind;
import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import io.orderingengine.jdbi.sql.SqlStatement.Update;
import java.lang.module.ModuleDescriptor.Version;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Support for MySQL 8.0.19 or newer, with Connector/J. A list of statements takes one round trip if
 * the URL sets {@code allowMultiQueries=true}. Otherwise it takes three with the {@link
 * MultiQuerySwitch}, or one per statement.
 */
public final class MySql extends InnoDb {
  private static final Version OLDEST = Version.parse("8.0.19");

  /**
   * The error code for a number that is out of range. The guard statement raises this error
   * deliberately if an update did not match all its rows.
   */
  private static final int OUT_OF_RANGE = 1690;

  private static final int SYNTAX_ERROR = 1064;

  /** MySQL Router's error code for a query that its connection sharing does not allow. */
  private static final int REFUSED_BY_ROUTER = 4501;

  private static final String TWO_STATEMENTS = "SELECT 1; SELECT 1";

  /** Saves the session's timeouts in user variables, and sets the store's timeouts. */
  private static final String SET_TIMEOUTS =
      "SET @ordering_lock = @@innodb_lock_wait_timeout, @ordering_table = @@lock_wait_timeout,"
          + " @ordering_read = @@max_execution_time, innodb_lock_wait_timeout = %1$s,"
          + " lock_wait_timeout = %1$s, max_execution_time = %2$s";

  private static final String RESTORE_TIMEOUTS =
      "SET innodb_lock_wait_timeout = @ordering_lock, lock_wait_timeout = @ordering_table,"
          + " max_execution_time = @ordering_read, @ordering_lock = NULL, @ordering_table = NULL,"
          + " @ordering_read = NULL";

  /**
   * A statement that overflows if the previous update did not match the expected number of rows.
   */
  private static final String GUARD = "DO ~0 + (ROW_COUNT() <> %s)";

  /** Bounds a SELECT that takes no row locks, without changing the session. */
  private static final String READ_HINTS =
      "SELECT /*+ MAX_EXECUTION_TIME(%s) SET_VAR(lock_wait_timeout = %s) */";

  /** The round trips of a switched query: on, the statements, and off. */
  private static final int SWITCHED_ROUND_TRIPS = 3;

  private static final SqlSyntax SYNTAX = new MySqlSyntax();

  private final PacketLimit packets;
  private final boolean allowsMultiQueries;
  private final @Nullable MultiQuerySwitch multiQuerySwitch;

  /** Creates an instance that has not inspected the server's settings yet. */
  public MySql() {
    this(false, null, PacketLimit.UNKNOWN);
  }

  private MySql(
      boolean allowsMultiQueries,
      @Nullable MultiQuerySwitch multiQuerySwitch,
      PacketLimit packets) {
    this.packets = packets;
    this.multiQuerySwitch = multiQuerySwitch;
    this.allowsMultiQueries = allowsMultiQueries;
  }

  @Override
  public SqlSyntax syntax() {
    return SYNTAX;
  }

  /**
   * Takes the server's access mode, because the application may have left the session read-only.
   * Without a scope, these variables apply only to the next transaction.
   */
  @Override
  public List<Simple> beginWrite(Timeouts timeouts) {
    return List.of(
        Simple.ROLLBACK,
        new Simple(
            "SET @@transaction_isolation = 'READ-COMMITTED', @@transaction_read_only = @@GLOBAL.transaction_read_only"),
        new Simple("START TRANSACTION"));
  }

  @Override
  public SqlErrorClassifier errors() {
    return InnoDbErrorClassifier.MYSQL;
  }

  @Override
  public MigrationSupport migrations() {
    return new InnoDbMigrationSupport(/* isMariaDb= */ false);
  }

  @Override
  public String scriptFolder() {
    return "mysql";
  }

  @Override
  public Database check(Handle handle) throws SQLException {
    Connection connection = handle.getConnection();
    String version = connection.getMetaData().getDatabaseProductVersion();
    if (version.contains("MariaDB")) {
      throw new IllegalStateException(
          "the server is MariaDB "
              + version
              + ", but the driver is MySQL's: use MariaDB's driver,"
              + " mariadb-java-client, with a URL that begins with jdbc:mariadb:");
    }
    if (Version.parse(version.replaceFirst("[^0-9.].*", "")).compareTo(OLDEST) < 0) {
      throw new IllegalStateException(
          "MySQL "
              + OLDEST
              + " or newer is required, but the version is "
              + version
              + ". If you use ProxySQL, which announces 5.5.30 or 8.0.11 by default, set its"
              + " mysql-server_version to your server's version");
    }
    var settings = new ServerSettingsCheck(handle);
    checkCommon(settings);
    settings.rejectIf(
        "SELECT @@sql_mode FROM DUAL WHERE @@sql_mode NOT LIKE '%STRICT_%_TABLES%'",
        "MySQL would truncate values that are too long: add STRICT_TRANS_TABLES to sql_mode");
    settings.rejectIf(
        "SELECT VARIABLE_VALUE FROM performance_schema.session_variables"
            + " WHERE VARIABLE_NAME = 'binlog_format' AND VARIABLE_VALUE = 'STATEMENT' AND @@log_bin",
        "MySQL rejects READ COMMITTED with a statement-based binary log: set binlog_format to ROW");
    settings.rejectIf(
        "SELECT 'off' FROM DUAL WHERE NOT @@foreign_key_checks",
        "foreign keys would not be enforced: set foreign_key_checks to 1");
    boolean multiQueries = supportsMultiQueries(connection);
    if (!multiQueries
        && connection.isReadOnly()
        && !settings.returnsRow("SELECT 1 FROM DUAL WHERE @@GLOBAL.transaction_read_only")) {
      throw new IllegalStateException(
          "the pool's connections are read-only, so Connector/J sends no updates: add"
              + " allowMultiQueries=true to the URL, or make the connections writable");
    }
    return new MySql(multiQueries, null, PacketLimit.of(connection));
  }

  @Override
  public Database withMultiQuerySwitch(Handle handle) {
    MultiQuerySwitch working = null;
    try {
      working = allowsMultiQueries ? null : trySwitch(handle);
    } catch (SQLException | JdbiException refused) {
      // The store works without the switch, and its next statement reports a real outage.
    }
    if (!allowsMultiQueries && working == null) {
      ServerSettingsCheck.log(
          "every statement needs a separate round trip: avoid MySQL Router's connection sharing,"
              + " and set allowMultiQueries=true in the URL",
          "false");
    }
    return new MySql(allowsMultiQueries, working, packets);
  }

  /**
   * Tries the switch in both directions. A proxy that answers the handshake itself is not switched,
   * because it may pass the two halves to different server connections.
   */
  private static @Nullable MultiQuerySwitch trySwitch(Handle handle) throws SQLException {
    Connection connection = handle.getConnection();
    MultiQuerySwitch found = MultiQuerySwitch.of(connection);
    Connection physical = found == null ? null : found.switchable(connection);
    if (found == null
        || physical == null
        || found.sessionId(physical)
            != handle.createQuery("SELECT @@pseudo_thread_id").mapTo(long.class).one()) {
      return null;
    }
    found.whileOn(physical, () -> execute(connection, TWO_STATEMENTS));
    if (supportsMultiQueries(connection)) {
      physical.abort(Runnable::run);
      return null;
    }
    return found;
  }

  @Override
  public void warnAboutSettings(Handle handle) {
    super.warnAboutSettings(handle);
    new ServerSettingsCheck(handle)
        .warnIf(
            "SELECT c.VARIABLE_VALUE FROM performance_schema.session_variables AS c"
                + " JOIN performance_schema.session_variables AS m"
                + " ON m.VARIABLE_NAME = 'group_replication_single_primary_mode'"
                + " WHERE c.VARIABLE_NAME = 'group_replication_consistency'"
                + " AND c.VARIABLE_VALUE NOT IN ('BEFORE', 'BEFORE_AND_AFTER')"
                + " AND m.VARIABLE_VALUE = 'OFF'",
            "a command may miss what another server of the group has committed: set"
                + " group_replication_consistency to BEFORE");
  }

  private static boolean supportsMultiQueries(Connection connection) throws SQLException {
    try {
      execute(connection, TWO_STATEMENTS);
      return true;
    } catch (SQLException e) {
      if (isMultiQueryRefused(e)) {
        return false;
      }
      throw e;
    }
  }

  /** Returns whether the server or a router refused a multi-statement query without running it. */
  private static boolean isMultiQueryRefused(SQLException e) {
    return e.getErrorCode() == SYNTAX_ERROR || e.getErrorCode() == REFUSED_BY_ROUTER;
  }

  /** Returns true: a hint bounds the query, also if it waits for locks at SERIALIZABLE. */
  @Override
  public boolean readsIsolationWithToken() {
    return true;
  }

  @Override
  public String readOnlyQuery() {
    return "SELECT @@GLOBAL.read_only OR @@GLOBAL.innodb_read_only OR @@GLOBAL.transaction_read_only";
  }

  @Override
  public String checkConstraintsQuery() {
    return "SELECT t.TABLE_NAME, c.CONSTRAINT_NAME, c.CHECK_CLAUSE"
        + " FROM INFORMATION_SCHEMA.CHECK_CONSTRAINTS AS c"
        + " JOIN INFORMATION_SCHEMA.TABLE_CONSTRAINTS AS t"
        + " ON t.CONSTRAINT_SCHEMA = c.CONSTRAINT_SCHEMA AND t.CONSTRAINT_NAME = c.CONSTRAINT_NAME"
        + " WHERE c.CONSTRAINT_SCHEMA = ?";
  }

  @Override
  public void send(
      Connection connection, Timeouts timeouts, List<? extends SqlStatement> statements)
      throws SQLException {
    if (areSimple(statements) || isPlainRead(statements, timeouts)) {
      String select = READ_HINTS.formatted(timeouts.answer().toMillis(), seconds(timeouts.lock()));
      run(
          connection,
          statements,
          each ->
              each instanceof Select<?> && !ResponseToken.isQuery(each)
                  ? select + InnoDbSyntax.inlinedSql(each).substring("SELECT".length())
                  : each.sql());
      return;
    }
    long read = statements.contains(Simple.COMMIT) ? 0 : timeouts.answer().toMillis();
    List<SqlStatement> all = new ArrayList<>();
    all.add(new Simple(SET_TIMEOUTS.formatted(seconds(timeouts.lock()), read)));
    all.addAll(statements);
    all.add(new Simple(RESTORE_TIMEOUTS));
    try {
      run(connection, all, InnoDbSyntax::inlinedSql);
    } catch (SQLException e) {
      if (!SqlErrorKind.isConnectionLost(e) && !SqlErrorKind.isNotSent(e)) {
        restoreTimeouts(connection, e);
      }
      SQLException failure = FreezeCheck.translate(e);
      throw failure.getErrorCode() == OUT_OF_RANGE ? SqlErrorKind.guardFailure(e) : failure;
    } catch (RuntimeException | Error e) {
      restoreTimeouts(connection, e);
      throw e;
    }
  }

  /** Returns whether the statements only read, and take no row locks. */
  private boolean isPlainRead(List<? extends SqlStatement> statements, Timeouts timeouts) {
    List<Simple> begin = beginRead(timeouts);
    return statements.stream()
        .allMatch(
            each ->
                each instanceof Simple simple
                    ? begin.contains(simple)
                    : each instanceof Select<?> && !each.sql().contains(" FOR "));
  }

  /**
   * Sends the statements in one round trip if possible, and otherwise one by one. The application's
   * connection might reject a multi-statement query even if the store's pool allows such queries.
   * In that case no statement has run, so they can safely be sent again.
   */
  private void run(
      Connection connection,
      List<? extends SqlStatement> statements,
      Function<SqlStatement, String> sql)
      throws SQLException {
    List<String> texts = statements.stream().map(sql).toList();
    try {
      if (trySendTogether(connection, statements, texts)) {
        return;
      }
    } catch (SQLException e) {
      if (!isMultiQueryRefused(e)) {
        throw e;
      }
    }
    sendOneByOne(connection, statements, texts);
  }

  private boolean trySendTogether(
      Connection connection, List<? extends SqlStatement> statements, List<String> texts)
      throws SQLException {
    if (allowsMultiQueries) {
      sendTogether(connection, statements, texts);
      return true;
    }
    if (multiQuerySwitch == null || statements.size() <= SWITCHED_ROUND_TRIPS) {
      return false;
    }
    Connection physical = multiQuerySwitch.switchable(connection);
    if (physical != null) {
      multiQuerySwitch.whileOn(physical, () -> sendTogether(connection, statements, texts));
    }
    return physical != null;
  }

  private static void restoreTimeouts(Connection connection, Throwable failure) {
    try {
      execute(connection, RESTORE_TIMEOUTS);
    } catch (SQLException lost) {
      failure.addSuppressed(lost);
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = statement(connection)) {
      statement.execute(sql);
    }
  }

  private static Statement statement(Connection connection) throws SQLException {
    Statement statement = JdbcStatements.fetchingAllRows(connection.createStatement());
    statement.setEscapeProcessing(false);
    return statement;
  }

  private void sendTogether(
      Connection connection, List<? extends SqlStatement> statements, List<String> texts)
      throws SQLException {
    var all = new StringJoiner(";\n");
    for (int i = 0; i < texts.size(); i++) {
      all.add(texts.get(i));
      if (statements.get(i) instanceof Update<?> update) {
        all.add(GUARD.formatted(update.items().size()));
      }
    }
    String sql = all.toString();
    packets.requireFits(connection, sql);
    try (Statement statement = statement(connection)) {
      statement.execute(sql);
      for (SqlStatement each : statements) {
        if (each instanceof Select<?> select) {
          JdbcStatements.read(statement, select);
        }
        statement.getMoreResults();
        if (each instanceof Update<?>) {
          statement.getMoreResults();
        }
      }
    }
  }

  private static void sendOneByOne(
      Connection connection, List<? extends SqlStatement> statements, List<String> texts)
      throws SQLException {
    try (Statement statement = statement(connection)) {
      for (int i = 0; i < texts.size(); i++) {
        if (statements.get(i) instanceof Select<?> || statements.get(i) instanceof Simple) {
          statement.execute(texts.get(i));
        } else {
          statement.executeUpdate(
              texts.get(i)); // execute() would ask the server if it is read-only
        }
        if (statements.get(i) instanceof Select<?> select) {
          JdbcStatements.read(statement, select);
        }
        if (statements.get(i) instanceof Update<?> update
            && statement.getUpdateCount() != update.items().size()) {
          throw SqlErrorKind.guardFailure(null);
        }
      }
    }
  }
}
