package io.orderingengine.jdbi.transaction;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.JoinSettings;
import io.orderingengine.jdbi.database.JoinSettings.DeadlockCheck;
import io.orderingengine.jdbi.database.JoinSettings.Reads;
import io.orderingengine.jdbi.database.JoinSettings.WaitSlices;
import io.orderingengine.jdbi.database.SqlErrorKind;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import io.orderingengine.spi.StoreGuardException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleCallback;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Runs one step of a command, such as a read or a write, in the application's transaction. A
 * savepoint makes the step atomic, and the transaction's settings are restored afterwards. Not
 * thread-safe.
 */
final class HostTransaction {
  private static final String SAVEPOINT = "SAVEPOINT ordering_engine";
  private static final Simple RELEASE = new Simple("RELEASE " + SAVEPOINT);
  private static final Simple UNDO = new Simple("ROLLBACK TO " + SAVEPOINT);

  private final Handle handle;
  private final Pipeline pipeline;
  private final Database database;
  private final Timeouts timeouts;
  private final JoinSettings joining;
  private final LockWaits.Limit limit;

  HostTransaction(
      Handle handle,
      Database database,
      Timeouts timeouts,
      LockWaits.Limit limit,
      boolean isLockingQuery) {
    this.handle = handle;
    this.database = database;
    this.timeouts = timeouts;
    this.limit = limit;
    pipeline = new Pipeline(handle, database, timeouts);
    try {
      joining = database.join(handle, isLockingQuery);
    } catch (SQLException | JdbiException e) {
      throw failure(e, database);
    }
  }

  Connection connection() {
    return handle.getConnection();
  }

  Reads reads() {
    try {
      return joining.reads().get();
    } catch (JdbiException e) {
      throw failure(e, database);
    }
  }

  /** Sends the statements in one round trip, and keeps their changes and locks. */
  void send(List<? extends SqlStatement> statements) {
    send(statements, List.of(RELEASE));
  }

  /**
   * Sends the statements, and then rolls back their changes. Throws {@link
   * HostTransactionLostException} if a guard fails.
   */
  void tryOut(List<? extends SqlStatement> statements) {
    try {
      send(statements, List.of(UNDO, RELEASE));
    } catch (StoreGuardException changed) {
      throw new HostTransactionLostException(changed);
    }
  }

  /**
   * Sends guarded writes. If a guard fails and the transaction's snapshot prevents a retry from
   * seeing newer rows, throws {@link HostTransactionLostException}.
   */
  void write(List<? extends SqlStatement> statements) {
    try {
      send(statements);
    } catch (StoreGuardException changed) {
      throw reads() == Reads.SNAPSHOT ? new HostTransactionLostException(changed) : changed;
    }
  }

  private void send(List<? extends SqlStatement> statements, List<Simple> end) {
    queue(
        slice -> {
          List<SqlStatement> all = new ArrayList<>(begin(slice));
          all.addAll(statements);
          all.addAll(joining.after());
          all.addAll(end);
          new Pipeline(handle, database, slice).send(all);
          return all;
        });
  }

  /**
   * Runs a query, which sees committed rows and the uncommitted writes of the application's
   * transaction.
   */
  <R extends @Nullable Object> R query(HandleCallback<R, SQLException> query) {
    return queue(querying(query));
  }

  private <R extends @Nullable Object> Work<R> querying(HandleCallback<R, SQLException> query) {
    return slice -> {
      pipeline.send(begin(slice));
      R result = query.withHandle(handle);
      List<Simple> end = new ArrayList<>(joining.after());
      end.add(RELEASE);
      pipeline.send(end);
      return result;
    };
  }

  private List<Simple> begin(Timeouts slice) {
    List<Simple> begin = new ArrayList<>(List.of(new Simple(SAVEPOINT)));
    begin.addAll(joining.before().apply(slice));
    return begin;
  }

  /** One attempt at a step, run with the timeouts of the current wait slice. */
  @FunctionalInterface
  private interface Work<R extends @Nullable Object> {
    R run(Timeouts slice) throws SQLException;
  }

  /**
   * Runs {@code work}, and retries after each lock timeout until the call's deadline has passed.
   */
  private <R extends @Nullable Object> R queue(Work<R> work) {
    WaitSlices slices = joining.slices();
    Duration slice = slices == null ? limit.left() : slices.length();
    while (true) {
      try {
        return run(work, slice);
      } catch (StoreTimeoutException locked) {
        if (limit.isOver() || Thread.currentThread().isInterrupted()) {
          throw locked;
        }
        slice = slices == null ? slice : next(slices);
      }
    }
  }

  private Duration next(WaitSlices slices) {
    DeadlockCheck check = slices.deadlockCheck();
    boolean mayBeDeadlocked =
        check != null
            && run(
                querying(each -> each.createQuery(check.blocksOthers()).mapTo(boolean.class).one()),
                slices.length());
    return check != null && mayBeDeadlocked ? check.slice() : slices.length();
  }

  /**
   * Runs one attempt. The lock wait is capped at half the answer timeout, because reaching the
   * answer timeout may close the connection.
   */
  private <R extends @Nullable Object> R run(Work<R> work, Duration slice) {
    Duration wait = Collections.min(List.of(slice, limit.left(), timeouts.answer().dividedBy(2)));
    try {
      return work.run(timeouts.withLock(Collections.max(List.of(wait, LockWaits.STEP))));
    } catch (SQLException | JdbiException e) {
      RuntimeException failure = isReadOnly(e) ? readOnly(e) : failure(e, database);
      if (failure instanceof HostTransactionLostException lost) {
        giveUp(lost);
      } else {
        undoAfter(failure);
      }
      throw failure;
    } catch (RuntimeException | Error e) {
      undoAfter(e);
      throw e;
    }
  }

  /**
   * Returns whether the error was caused by a read-only transaction of the application. A read-only
   * server reports the same error, so the connection's flag is checked too.
   */
  private boolean isReadOnly(Exception e) {
    try {
      return SqlErrorKind.isReadOnly(e) && handle.getConnection().isReadOnly();
    } catch (SQLException lost) {
      return false;
    }
  }

  private static IllegalStateException readOnly(Exception cause) {
    return new IllegalStateException(
        "the open transaction is read-only, so the engine cannot write in it: annotate the"
            + " method that begins it with @Transactional, or begin it without readOnly",
        cause);
  }

  private static StoreException failure(Exception e, Database database) {
    StoreException failure = SqlErrorKind.exception(e, database);
    boolean lost =
        failure instanceof StoreUnavailableException
            || (failure instanceof StoreConflictException
                && !(failure instanceof StoreGuardException));
    return lost ? new HostTransactionLostException(failure) : failure;
  }

  /**
   * Aborts a lost transaction, because some databases would otherwise let the application commit
   * it.
   */
  private void giveUp(HostTransactionLostException lost) {
    try (Statement statement = connection().createStatement()) {
      database.abort(statement);
      if (!joining.afterUndo().isEmpty()) {
        pipeline.send(joining.afterUndo());
      }
    } catch (SQLException e) {
      lost.addSuppressed(e);
    }
  }

  /**
   * Rolls back to the savepoint; if that fails, the transaction is lost. The rollback is sent twice
   * because of H2, which wakes waiting transactions before it releases the rows. Those transactions
   * go back to sleep, and the second rollback wakes them again.
   */
  private void undoAfter(Throwable failure) {
    try {
      List<Simple> undo = new ArrayList<>(List.of(UNDO, UNDO, RELEASE));
      undo.addAll(joining.afterUndo());
      pipeline.send(undo);
    } catch (SQLException e) {
      var lost = new HostTransactionLostException(e);
      lost.addSuppressed(failure);
      giveUp(lost);
      throw lost;
    }
  }
}
