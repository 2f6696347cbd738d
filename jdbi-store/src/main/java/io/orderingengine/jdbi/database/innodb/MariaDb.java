package io.orderingengine.jdbi.database.innodb;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.JdbcStatements;
import io.orderingengine.jdbi.database.MigrationSupport;
import io.orderingengine.jdbi.database.ServerSettingsCheck;
import io.orderingengine.jdbi.database.SqlErrorClassifier;
import io.orderingengine.jdbi.database.SqlErrorKind;
import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import io.orderingengine.jdbi.sql.SqlStatement.Update;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * Support for MariaDB 10.11 or newer, with MariaDB's own driver. Several statements are sent as one
 * compound statement, so {@code allowMultiQueries} is not required. Values are inlined in the SQL
 * text. If they were bound as parameters, a driver configured with {@code useServerPrepStmts} could
 * hang after a compound statement fails halfway.
 */
public final class MariaDb extends InnoDb {
  private static final String FOREIGN_KEYS =
      "SELECT COLUMN_NAME AS FKCOLUMN_NAME, REFERENCED_TABLE_NAME AS PKTABLE_NAME,"
          + " REFERENCED_COLUMN_NAME AS PKCOLUMN_NAME FROM INFORMATION_SCHEMA.KEY_COLUMN_USAGE"
          + " WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ? AND REFERENCED_TABLE_NAME IS NOT NULL";

  /** The name of {@code transaction_read_only} before version 11.1, which has deprecated it. */
  private static final String OLD_READ_ONLY = "tx_read_only";

  private static final int OLDEST_MAJOR = 10;
  private static final int OLDEST_MINOR = 11;

  /**
   * Returns a row if the server is a Galera node. It queries the information schema because not
   * every server defines {@code wsrep_on}.
   */
  private static final String CLUSTER =
      "SELECT SESSION_VALUE FROM INFORMATION_SCHEMA.SYSTEM_VARIABLES"
          + " WHERE VARIABLE_NAME = 'WSREP_ON' AND SESSION_VALUE = 'ON'";

  private static final String SNAPSHOT_ISOLATION =
      "SELECT SESSION_VALUE FROM INFORMATION_SCHEMA.SYSTEM_VARIABLES"
          + " WHERE VARIABLE_NAME = 'INNODB_SNAPSHOT_ISOLATION'";

  /**
   * Stops Galera from running an aborted compound statement again. The second run would omit column
   * definitions, so the driver could not read the response.
   */
  private static final String NO_RETRY = "wsrep_retry_autocommit=0";

  private final SqlSyntax syntax;
  private final PacketLimit packets;
  private final String readOnlyVariable;
  private final boolean isCluster;
  private final boolean hasSnapshotIsolation;

  /** Creates an instance that has not inspected the server's settings yet. */
  public MariaDb() {
    this(false, false, OLD_READ_ONLY, PacketLimit.UNKNOWN);
  }

  private MariaDb(
      boolean isCluster,
      boolean hasSnapshotIsolation,
      String readOnlyVariable,
      PacketLimit packets) {
    this.readOnlyVariable = readOnlyVariable;
    this.packets = packets;
    syntax = new MariaDbSyntax(isCluster, hasSnapshotIsolation, readOnlyVariable);
    this.isCluster = isCluster;
    this.hasSnapshotIsolation = hasSnapshotIsolation;
  }

  @Override
  public SqlSyntax syntax() {
    return syntax;
  }

  /**
   * Takes the server's access mode, because the application may have left the session read-only.
   */
  @Override
  public List<Simple> beginWrite(Timeouts timeouts) {
    return begin(
        "READ COMMITTED",
        "IF @@GLOBAL.%s THEN START TRANSACTION READ ONLY; ELSE START TRANSACTION READ WRITE; END IF"
            .formatted(readOnlyVariable));
  }

  @Override
  public SqlErrorClassifier errors() {
    return InnoDbErrorClassifier.MARIADB;
  }

  @Override
  public MigrationSupport migrations() {
    return new InnoDbMigrationSupport(/* isMariaDb= */ true);
  }

  @Override
  public String scriptFolder() {
    return "mariadb";
  }

  @Override
  public Database check(Handle handle) throws SQLException {
    DatabaseMetaData metaData = handle.getConnection().getMetaData();
    int major = metaData.getDatabaseMajorVersion();
    int minor = metaData.getDatabaseMinorVersion();
    if (major < OLDEST_MAJOR || (major == OLDEST_MAJOR && minor < OLDEST_MINOR)) {
      throw new IllegalStateException(
          "MariaDB 10.11 or newer is required, but the version is " + major + "." + minor);
    }
    var settings = new ServerSettingsCheck(handle);
    checkCommon(settings);
    settings.rejectIf(
        "SELECT @@sql_mode WHERE @@sql_mode NOT LIKE '%STRICT_%_TABLES%'",
        "MariaDB would truncate values that are too long: add STRICT_TRANS_TABLES to sql_mode");
    settings.rejectIf(
        "SELECT @@binlog_format WHERE @@log_bin AND @@binlog_format = 'STATEMENT'",
        "MariaDB rejects READ COMMITTED with a statement-based binary log: set binlog_format to MIXED or"
            + " ROW");
    settings.rejectIf(
        "SELECT 'off' WHERE NOT (@@foreign_key_checks AND @@check_constraint_checks)",
        "foreign keys and checks would not be enforced: set foreign_key_checks and"
            + " check_constraint_checks to 1");
    return new MariaDb(
        settings.returnsRow(CLUSTER),
        settings.returnsRow(SNAPSHOT_ISOLATION),
        major > 11 || (major == 11 && minor >= 1) ? "transaction_read_only" : OLD_READ_ONLY,
        PacketLimit.of(handle.getConnection()));
  }

  /**
   * Warns if {@code wsrep_sync_wait} is off on a Galera node. The store cannot make the node catch
   * up with the cluster once the application's transaction is open.
   */
  @Override
  public void warnAboutJoining(Handle handle) {
    if (isCluster) {
      new ServerSettingsCheck(handle)
          .warnIf(
              "SELECT @@wsrep_sync_wait FROM DUAL WHERE NOT @@wsrep_sync_wait & 1",
              "a command in one of your transactions may miss what another node has committed: add"
                  + " sessionVariables=wsrep_sync_wait=1 to the URL");
    }
  }

  /** Compares {@code read_only} as a text, because it is an enumeration since version 12. */
  @Override
  public String readOnlyQuery() {
    return "SELECT CONCAT(@@GLOBAL.read_only) NOT IN ('0', 'OFF') OR @@GLOBAL.innodb_read_only"
        + " OR @@GLOBAL."
        + readOnlyVariable;
  }

  @Override
  public String checkConstraintsQuery() {
    return "SELECT TABLE_NAME, CONSTRAINT_NAME, CHECK_CLAUSE"
        + " FROM INFORMATION_SCHEMA.CHECK_CONSTRAINTS WHERE CONSTRAINT_SCHEMA = ?";
  }

  /**
   * Queries the information schema directly, because the driver's own query opens every table on
   * the server and can take seconds.
   */
  @Override
  public ResultSet foreignKeys(Connection connection, String catalog, String schema, String table)
      throws SQLException {
    PreparedStatement query = connection.prepareStatement(FOREIGN_KEYS);
    try {
      query.closeOnCompletion();
      query.setString(1, schema);
      query.setString(2, table);
      return query.executeQuery();
    } catch (SQLException | RuntimeException e) {
      query.close();
      throw e;
    }
  }

  @Override
  public void send(
      Connection connection, Timeouts timeouts, List<? extends SqlStatement> statements)
      throws SQLException {
    String sql = compoundSql(settingsPrefix(timeouts, statements), statements);
    packets.requireFits(connection, sql);
    try (Statement statement = JdbcStatements.fetchingAllRows(connection.createStatement())) {
      statement.execute(sql);
      for (SqlStatement each : statements) {
        if (each instanceof Select<?> select) {
          JdbcStatements.read(statement, select);
          statement.getMoreResults();
        }
      }
    } catch (SQLException e) {
      throw FreezeCheck.translate(e);
    }
  }

  private static String compoundSql(String prefix, List<? extends SqlStatement> statements) {
    if (statements.size() == 1 && statements.get(0) instanceof Simple alone) {
      return alone.sql();
    }
    var text = new StringBuilder(prefix).append("BEGIN NOT ATOMIC\n");
    for (SqlStatement each : statements) {
      text.append(InnoDbSyntax.inlinedSql(each)).append(guard(each)).append(";\n");
    }
    return text.append("END").toString();
  }

  /**
   * Returns a {@code SET STATEMENT} prefix that sets the timeouts for one statement, without
   * changing the session. It also disables {@code sql_safe_updates}, which rejects every join with
   * JSON_TABLE in an UPDATE or DELETE.
   */
  private String settingsPrefix(Timeouts timeouts, List<? extends SqlStatement> statements) {
    if (areSimple(statements)) {
      return isCluster ? "SET STATEMENT " + NO_RETRY + " FOR " : "";
    }
    boolean commits = statements.contains(Simple.COMMIT);
    double seconds = commits ? 0 : timeouts.answer().toMillis() / 1_000.0;
    return "SET STATEMENT max_statement_time="
        + seconds
        + ", innodb_lock_wait_timeout="
        + seconds(timeouts.lock())
        + ", lock_wait_timeout="
        + seconds(timeouts.lock())
        + ", sql_safe_updates=0"
        + (isCluster ? ", " + NO_RETRY : "")
        + (isCluster && !commits ? ", " + MariaDbSyntax.SYNC : "")
        + (hasSnapshotIsolation && !commits ? ", " + MariaDbSyntax.LOCK_LATEST : "")
        + " FOR ";
  }

  private static String guard(SqlStatement each) {
    return each instanceof Update<?> update
        ? ";\nIF ROW_COUNT() <> %s THEN SIGNAL SQLSTATE '%s' SET MESSAGE_TEXT = 'a row has changed since it was read'; END IF"
            .formatted(update.items().size(), SqlErrorKind.GUARD)
        : "";
  }
}
