package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.Waits;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A separate PostgreSQL server on which a test can make commits hang. The commits wait for a
 * synchronous standby that does not exist, until the test removes that setting.
 */
final class HangingCommitServer implements AutoCloseable {
  final PostgreSqlServer server = PostgreSqlServer.withSynchronousCommit();

  HangingCommitServer() throws SQLException {
    sql("CREATE TABLE probe (id INTEGER)");
  }

  private void sql(String... statements) throws SQLException {
    try (Connection connection = server.dataSource().getConnection();
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /**
   * Makes commits hang. Returns once a probe commit hangs, which shows that the setting is active.
   */
  void hangCommits() throws Exception {
    setSynchronousStandby("nobody");
    var seen = new AtomicBoolean();
    CompletableFuture<Void> probe = CompletableFuture.runAsync(() -> commitUntil(seen));
    Waits.await("a commit hangs").until(() -> hangingCommits() == 1);
    seen.set(true);
    endWait("pg_cancel_backend");
    probe.get();
  }

  /**
   * Ends the wait of the only hanging commit, which becomes visible although no standby has it.
   *
   * @param function {@code pg_cancel_backend} or {@code pg_terminate_backend}
   */
  void endWait(String function) throws Exception {
    long pid = count("SELECT max(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
    String waiting = " FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND pid = " + pid;
    long transaction = count("SELECT CAST(CAST(backend_xid AS TEXT) AS BIGINT)" + waiting);
    sql("SELECT " + function + "(pid)" + waiting);
    Waits.await("the wait has ended")
        .until(
            () ->
                count("SELECT count(*)" + waiting + " AND backend_xid = '" + transaction + "'")
                    == 0);
  }

  private void commitUntil(AtomicBoolean seen) {
    try {
      while (!seen.get()) {
        sql("INSERT INTO probe VALUES (1)");
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  void releaseCommits() throws SQLException {
    setSynchronousStandby("");
  }

  private void setSynchronousStandby(String standby) throws SQLException {
    sql(
        "ALTER SYSTEM SET synchronous_standby_names = '" + standby + "'",
        "SELECT pg_reload_conf()");
  }

  long hangingCommits() throws SQLException {
    return count("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
  }

  /** Returns the number of connections that wait for the lock on a commit marker's row. */
  long commitMarkerWaiters() throws SQLException {
    return count(
        "SELECT count(*) FROM pg_stat_activity"
            + " WHERE wait_event_type = 'Lock' AND query LIKE '%UPDATE %commit_marker SET %'");
  }

  private long count(String sql) throws SQLException {
    try (Connection connection = server.dataSource().getConnection();
        Statement statement = connection.createStatement();
        ResultSet results = statement.executeQuery(sql)) {
      results.next();
      return results.getLong(1);
    }
  }

  @Override
  public void close() throws SQLException {
    releaseCommits();
    server.stop();
  }
}
