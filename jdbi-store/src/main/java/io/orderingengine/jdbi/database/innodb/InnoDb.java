package io.orderingengine.jdbi.database.innodb;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.JoinedStepSettings;
import io.orderingengine.jdbi.database.JoinedStepSettings.ReadVisibility;
import io.orderingengine.jdbi.database.ResponseToken;
import io.orderingengine.jdbi.database.ServerSettingsCheck;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The behavior shared by MariaDB and MySQL, which both use InnoDB tables. */
abstract sealed class InnoDb implements Database permits MariaDb, MySql {
  private static final String LOCK_TIMEOUT = "innodb_lock_wait_timeout";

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

  /**
   * Reads the columns' rights, which never include {@code DELETE}. A right that is not listed may
   * still exist: a global {@code SELECT} makes MariaDB omit the user's rights on the database.
   */
  @Override
  public String rightsQuery(Handle handle) {
    return "SELECT TABLE_NAME, NULLIF(MAX(PRIVILEGES LIKE '%select%'), 0),"
        + " NULLIF(MAX(PRIVILEGES LIKE '%insert%'), 0), NULLIF(MAX(PRIVILEGES LIKE '%update%'), 0),"
        + " NULL FROM INFORMATION_SCHEMA.COLUMNS"
        + " WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME LIKE ? GROUP BY TABLE_NAME";
  }

  @Override
  public List<String> grantee(Handle handle) {
    String account = handle.createQuery("SELECT CURRENT_USER").mapTo(String.class).one();
    int at = account.lastIndexOf('@');
    return List.of(account.substring(0, at), account.substring(at + 1));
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
  public List<Simple> beginRead(Timeouts timeouts) {
    return begin("REPEATABLE READ", "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY");
  }

  /**
   * Returns the statements that begin a transaction. The first statement is a ROLLBACK, because a
   * failed compound statement may have left an earlier transaction open. Its changes must not
   * become part of the new transaction.
   */
  static List<Simple> begin(String isolation, String start) {
    return List.of(
        Simple.ROLLBACK,
        new Simple("SET TRANSACTION ISOLATION LEVEL " + isolation),
        new Simple(start));
  }

  /**
   * Returns whether all statements are {@link Simple}, apart from a {@link ResponseToken}. Such
   * statements are sent without a temporary timeout, because they never wait for locks, and because
   * some of them set session timeouts that must stay in effect afterwards.
   */
  static boolean areSimple(List<? extends SqlStatement> statements) {
    return statements.stream()
        .allMatch(each -> each instanceof Simple || ResponseToken.isQuery(each));
  }

  /** Returns true, because nothing else in the protocol ties a response to its request. */
  @Override
  public boolean verifiesEveryCommit() {
    return true;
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
   * Returns settings that change the session's lock timeout for queries that can wait for locks.
   * These are locking queries, and all queries at SERIALIZABLE. Writes do not need the session's
   * timeout, because each write is sent with its own timeout.
   *
   * <p>A lock wait is not split into several short waits, because that would not help: InnoDB
   * detects deadlocks immediately, and releases no locks on a rollback to a savepoint. Each retry
   * would also lose its place in the lock queue.
   */
  @Override
  public JoinedStepSettings joinedSettings(Handle handle, boolean isLockingQuery)
      throws SQLException {
    return joinedSettings(handle, isLockingQuery, handle.getConnection().getTransactionIsolation());
  }

  @Override
  public JoinedStepSettings joinedSettings(Handle handle, boolean isLockingQuery, int isolation) {
    ReadVisibility reads =
        switch (isolation) {
          case Connection.TRANSACTION_REPEATABLE_READ -> ReadVisibility.SNAPSHOT_UNLESS_LOCKING;
          case Connection.TRANSACTION_SERIALIZABLE -> ReadVisibility.LATEST;
          default -> ReadVisibility.at(isolation);
        };
    if (!isLockingQuery && isolation != Connection.TRANSACTION_SERIALIZABLE) {
      return JoinedStepSettings.unchanged(reads);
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
