package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.SqlErrorKind;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleCallback;
import org.jspecify.annotations.Nullable;

/**
 * A connection that is borrowed from the application's pool and configured for the store. On close,
 * the connection is returned with its original settings and no open transaction, or is aborted if
 * that fails. Not thread-safe.
 */
final class StoreSession implements AutoCloseable {
  private final Handle handle;
  private final Connection connection;
  private final StatementPipeline pipeline;
  private final Database database;
  private final Timeouts timeouts;
  private final boolean autoCommit;
  private final Database.SavedSettings settings;

  StoreSession(Handle handle, Database database, Timeouts timeouts) throws SQLException {
    this.handle = handle;
    this.database = database;
    this.timeouts = timeouts;
    connection = handle.getConnection();
    pipeline = new StatementPipeline(handle, database, timeouts);
    try {
      autoCommit = connection.getAutoCommit();
      settings = database.configure(connection, timeouts);
    } catch (SQLException | RuntimeException e) {
      abort();
      release();
      throw e;
    }
  }

  /** Runs queries in one transaction. */
  void read(List<Select<?>> selects) throws SQLException {
    List<Simple> begin = database.beginRead(timeouts);
    if (begin.isEmpty()) {
      pipeline.send(selects);
    } else {
      send(pipeline, begin, selects, Simple.ROLLBACK);
    }
  }

  /**
   * Runs locking queries, and then releases the locks. The queries time out quickly if another
   * transaction has locked the whole table.
   */
  void tryLocks(List<Select<?>> selects) throws SQLException {
    withWriteLock(timeouts.forLockProbe(), selects, Simple.ROLLBACK);
  }

  /** Runs statements and commits them. */
  void commit(List<? extends SqlStatement> writes) throws SQLException {
    withWriteLock(timeouts, writes, Simple.COMMIT);
  }

  private void withWriteLock(Timeouts limits, List<? extends SqlStatement> statements, Simple end)
      throws SQLException {
    database.writeLock().acquire(timeouts.answer());
    try {
      send(
          new StatementPipeline(handle, database, limits),
          database.beginWrite(limits),
          statements,
          end);
    } finally {
      database.writeLock().release();
    }
  }

  /** Runs work in autoCommit mode. */
  <R extends @Nullable Object> R inAutoCommit(HandleCallback<R, SQLException> work)
      throws SQLException {
    commitEachStatement();
    return work.withHandle(handle);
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
      pipeline.send(begin);
      R result = work.withHandle(handle);
      pipeline.send(end);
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
      Simple end)
      throws SQLException {
    List<SqlStatement> all = new ArrayList<>(begin);
    all.addAll(statements);
    all.add(end);
    try {
      pipeline.send(all);
    } catch (SQLException | RuntimeException | Error e) {
      end(List.of(Simple.ROLLBACK), e);
      throw e;
    }
  }

  /**
   * Rolls back after a failure. Aborts the connection instead if the server is unreachable or the
   * rollback fails, because the next transaction would fail too.
   */
  private void end(List<Simple> statements, Throwable failure) {
    if (failure instanceof SQLException e
        && database.errors().classify(e) == SqlErrorKind.UNREACHABLE) {
      abort();
      return;
    }
    try {
      pipeline.send(statements);
    } catch (SQLException lost) {
      failure.addSuppressed(lost);
      abort();
    }
  }

  /**
   * Aborts a connection whose state is unknown. The physical connection is aborted, because
   * aborting Agroal's wrapper would leak its slot in the pool.
   */
  private void abort() {
    try {
      boolean isPooled = connection.isWrapperFor(Connection.class);
      (isPooled ? connection.unwrap(Connection.class) : connection).abort(Runnable::run);
    } catch (SQLException e) {
      // The connection is already closed.
    }
  }

  @Override
  public void close() {
    try {
      if (!connection.getAutoCommit()) {
        connection.rollback();
      }
      if (connection.getAutoCommit() != autoCommit) {
        connection.setAutoCommit(autoCommit);
      }
      settings.restore();
    } catch (SQLException | RuntimeException e) {
      abort();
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
