package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.SqlErrorKind;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.pool.ConnectionGuard;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleCallback;
import org.jspecify.annotations.Nullable;

/**
 * A borrowed connection that is configured for the store. On close, the connection has its original
 * settings and no open transaction, or is aborted. {@link ConnectionGuard} decides whether a
 * connection can still be used after a failure. Not thread-safe.
 */
final class StoreSession implements AutoCloseable {
  /** The round trip that ends a transaction after an error. */
  @FunctionalInterface
  interface Rollback {
    Rollback PLAIN = error -> List.of(Simple.ROLLBACK);

    List<? extends SqlStatement> after(SQLException error);
  }

  private static final Simple MARK = new Simple("SAVEPOINT ordering_locks");

  /**
   * Fails if a driver has silently replaced the connection, so that no write runs without a
   * transaction.
   */
  private static final Simple REQUIRE_MARK = new Simple("RELEASE " + MARK.sql());

  private final Handle handle;
  private final Connection connection;
  private final StatementPipeline pipeline;
  private final Database database;
  private final Timeouts timeouts;
  private final boolean autoCommit;
  private final Database.SavedSettings settings;
  private final ConnectionGuard guard;

  /**
   * Whether closing aborts the connection. Set while a transaction runs, so that it is not left
   * open if memory runs out before its rollback.
   */
  private boolean mustAbort;

  /** Whether the last round trip has ended its transaction, so that closing needs no rollback. */
  private boolean hasEnded;

  private boolean holdsLocks;

  StoreSession(Handle handle, Database database, Timeouts timeouts) throws SQLException {
    this.handle = handle;
    this.database = database;
    this.timeouts = timeouts;
    connection = handle.getConnection();
    guard = ConnectionGuard.of(connection, database);
    pipeline = new StatementPipeline(handle, database, timeouts);
    try {
      autoCommit = connection.getAutoCommit();
      settings = database.configure(connection, timeouts);
    } catch (SQLException | RuntimeException | Error e) {
      guard.abort();
      release();
      throw e;
    }
  }

  /** Reads a command's rows in one transaction. */
  void read(List<Select<?>> selects) throws SQLException {
    select(database.beginRead(timeouts), selects);
  }

  /** Runs queries in one transaction, which a replica also accepts. */
  void query(List<Select<?>> selects) throws SQLException {
    select(database.beginQuery(timeouts), selects);
  }

  private void select(List<Simple> begin, List<Select<?>> selects) throws SQLException {
    if (begin.isEmpty()) {
      hasEnded = false;
      pipeline.send(selects);
    } else {
      send(pipeline, begin, selects, Simple.ROLLBACK, Rollback.PLAIN);
    }
  }

  /**
   * Runs locking queries, and then releases the locks. The queries time out quickly if another
   * transaction has locked the whole table.
   */
  void tryLocks(List<Select<?>> selects) throws SQLException {
    withWriteLock(timeouts.forLockProbe(), selects, Simple.ROLLBACK, Rollback.PLAIN);
  }

  /**
   * Begins a transaction with locking queries, and leaves it open for {@link #commit} or {@link
   * #unlock}.
   */
  void lock(List<Select<?>> selects, Duration timeout) throws SQLException {
    Timeouts waiting = timeouts.withLock(timeout);
    List<SqlStatement> statements = new ArrayList<>(selects);
    statements.addAll(database.continueWrite(timeouts));
    send(
        new StatementPipeline(handle, database, waiting),
        database.beginWrite(waiting),
        statements,
        MARK,
        Rollback.PLAIN);
    holdsLocks = true;
    mustAbort = true;
    hasEnded = false;
  }

  boolean holdsLocks() {
    return holdsLocks;
  }

  /** Runs queries in the transaction that {@link #lock} has begun. */
  void selectUnderLocks(List<Select<?>> selects) throws SQLException {
    try {
      pipeline.send(selects);
    } catch (SQLException | RuntimeException | Error e) {
      holdsLocks = false;
      end(List.of(Simple.ROLLBACK), e);
      throw e;
    }
  }

  /** Ends the transaction that {@link #lock} has begun, if it is still open. */
  void unlock() {
    if (holdsLocks) {
      holdsLocks = false;
      try {
        pipeline.send(List.of(Simple.ROLLBACK));
        mustAbort = false;
      } catch (SQLException lost) {
        guard.abort();
      }
    }
  }

  /** Runs statements and commits them. */
  void commit(List<? extends SqlStatement> writes, Rollback rollback) throws SQLException {
    if (holdsLocks) {
      holdsLocks = false;
      send(pipeline, List.of(REQUIRE_MARK), writes, Simple.COMMIT, rollback);
    } else {
      withWriteLock(timeouts, writes, Simple.COMMIT, rollback);
    }
  }

  private void withWriteLock(
      Timeouts limits, List<? extends SqlStatement> statements, Simple end, Rollback rollback)
      throws SQLException {
    database.writeLock().acquire(timeouts.answer());
    try {
      send(
          new StatementPipeline(handle, database, limits),
          database.beginWrite(limits),
          statements,
          end,
          rollback);
    } finally {
      database.writeLock().release();
    }
  }

  /** Runs work in autoCommit mode. */
  <R extends @Nullable Object> R inAutoCommit(HandleCallback<R, SQLException> work)
      throws SQLException {
    commitEachStatement();
    if (!guard.isVerified()) {
      verify();
    }
    return work.withHandle(handle);
  }

  /** Verifies the connection in a round trip of its own, because a JDBI query carries no token. */
  private void verify() throws SQLException {
    try {
      pipeline.send(List.of());
    } catch (SQLException e) {
      guard.abort();
      throw SqlErrorKind.connectionLost(database.errors().message(e), e);
    }
  }

  private void commitEachStatement() throws SQLException {
    if (!autoCommit) {
      connection.setAutoCommit(true);
    }
  }

  /** Runs work in one write transaction. */
  <R extends @Nullable Object> R inTransaction(HandleCallback<R, SQLException> work)
      throws SQLException {
    return between(
        database.beginWrite(timeouts), work, List.of(Simple.COMMIT), List.of(Simple.ROLLBACK));
  }

  /** Runs queries that all see the same snapshot. */
  <R extends @Nullable Object> R inSnapshot(HandleCallback<R, SQLException> work)
      throws SQLException {
    List<Simple> end = database.endSnapshot();
    return between(database.beginSnapshot(timeouts), work, end, end);
  }

  private <R extends @Nullable Object> R between(
      List<Simple> begin, HandleCallback<R, SQLException> work, List<Simple> end, List<Simple> undo)
      throws SQLException {
    commitEachStatement();
    try {
      mustAbort = true;
      pipeline.send(begin);
      R result = work.withHandle(handle);
      pipeline.send(end);
      mustAbort = false;
      return result;
    } catch (SQLException | RuntimeException | Error e) {
      end(undo, e);
      throw e;
    }
  }

  private void send(
      StatementPipeline pipeline,
      List<Simple> begin,
      List<? extends SqlStatement> statements,
      Simple end,
      Rollback rollback)
      throws SQLException {
    List<SqlStatement> all = new ArrayList<>(begin);
    all.addAll(statements);
    all.add(end);
    try {
      mustAbort = true;
      hasEnded = false;
      pipeline.send(all);
      hasEnded = true;
      mustAbort = false;
    } catch (SQLException | RuntimeException | Error e) {
      end(e instanceof SQLException error ? rollback.after(error) : List.of(Simple.ROLLBACK), e);
      throw e;
    }
  }

  /**
   * Rolls back after a failure. Aborts the connection if the rollback fails or the server is
   * unavailable, because the next transaction would fail too.
   *
   * @throws SQLException instead of the failure, if the failure may belong to an earlier statement
   */
  private void end(List<? extends SqlStatement> statements, Throwable failure) throws SQLException {
    try {
      pipeline.send(statements);
      mustAbort = false;
    } catch (SQLException lost) {
      guard.abort();
      failure.addSuppressed(lost);
    }
    if (failure instanceof SQLException e) {
      mustAbort |= database.errors().classify(e) == SqlErrorKind.UNREACHABLE;
      if (!guard.isVerified() && !SqlErrorKind.isConnectionLost(e)) {
        throw SqlErrorKind.connectionLost(database.errors().message(e), e);
      }
    }
  }

  @Override
  public void close() {
    try {
      if (mustAbort) {
        guard.abort();
      }
      if (!hasEnded && !connection.getAutoCommit()) {
        connection.rollback();
      }
      if (connection.getAutoCommit() != autoCommit) {
        connection.setAutoCommit(autoCommit);
      }
      settings.restore();
    } catch (SQLException | RuntimeException e) {
      guard.abort();
    } finally {
      release();
    }
  }

  private void release() {
    try {
      handle.close();
    } catch (RuntimeException e) {
      // The transaction has ended, so a failure to close does not affect the result.
    }
  }
}
