package io.orderingengine.jdbi.joined;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.JoinedStepSettings;
import io.orderingengine.jdbi.database.JoinedStepSettings.DeadlockCheck;
import io.orderingengine.jdbi.database.JoinedStepSettings.LockWaitSlices;
import io.orderingengine.jdbi.database.JoinedStepSettings.ReadVisibility;
import io.orderingengine.jdbi.database.ResponseToken;
import io.orderingengine.jdbi.database.SqlErrorKind;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.pool.ConnectionGuard;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import io.orderingengine.jdbi.transaction.StatementPipeline;
import io.orderingengine.spi.StoreGuardException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleCallback;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Runs one step of a command, such as a read or a write, in the application's transaction. A
 * savepoint makes the step atomic, and the transaction's settings are restored afterwards. Not
 * thread-safe.
 */
final class JoinedStep {
  private static final String SAVEPOINT = "SAVEPOINT ordering_engine";
  private static final Simple RELEASE = new Simple("RELEASE " + SAVEPOINT);
  private static final Simple UNDO = new Simple("ROLLBACK TO " + SAVEPOINT);

  /**
   * After so many short waits, a step waits until its deadline, because each retry loses its place
   * in the row's queue.
   */
  private static final int MAX_SLICES = 4;

  /** The settings of {@link #readWithIsolation}, which does not use their visibility. */
  static final JoinedStepSettings BEFORE_FIRST_READ =
      JoinedStepSettings.unchanged(ReadVisibility.SNAPSHOT);

  private final Handle handle;
  private final ConnectionGuard guard;
  private final StatementPipeline pipeline;
  private final Database database;
  private final Timeouts timeouts;
  private final LockWaitDeadlines.LockWaitDeadline deadline;

  private JoinedStepSettings settings;

  /** Whether a part of the step may have run without being completed or rolled back. */
  private boolean mayBePartial;

  private boolean hasSavepoint = true;

  /** Returns the checks that precede the savepoint. Each attempt needs its own statements. */
  private Supplier<List<SqlStatement>> checks = List::of;

  JoinedStep(
      Handle handle,
      Database database,
      Timeouts timeouts,
      LockWaitDeadlines.LockWaitDeadline deadline,
      boolean isLockingQuery,
      @Nullable JoinedStepSettings known) {
    this.handle = handle;
    guard = ConnectionGuard.of(handle.getConnection(), database);
    this.database = database;
    this.timeouts = timeouts;
    this.deadline = deadline;
    pipeline = new StatementPipeline(handle, database, timeouts);
    settings =
        known != null ? known : readSettings(() -> database.joinedSettings(handle, isLockingQuery));
  }

  @FunctionalInterface
  private interface SettingsQuery {
    JoinedStepSettings run() throws SQLException;
  }

  private JoinedStepSettings readSettings(SettingsQuery query) {
    try {
      return query.run();
    } catch (SQLException | JdbiException e) {
      guard.abort(); // reading a setting fails only if the connection is broken or out of step
      throw new HostTransactionLostException(e);
    }
  }

  JoinedStepSettings settings() {
    return settings;
  }

  /** Returns the application's connection, only to identify it. */
  Connection connection() {
    return guard.unguarded();
  }

  ReadVisibility reads() {
    try {
      return settings.reads().get();
    } catch (JdbiException e) {
      throw failure(e, database);
    }
  }

  /**
   * Sends the statements in one round trip. Their changes and locks remain in the application's
   * transaction.
   */
  void send(List<? extends SqlStatement> statements) {
    send(statements, List.of(RELEASE));
  }

  /** Sends statements that may write, and that can safely run twice. */
  void sendUnlessFrozen(List<SqlStatement> statements) {
    checks = database.syntax()::failIfFrozen;
    send(statements);
  }

  /**
   * Sends queries that take no locks. InnoDB needs no savepoint for them unless settings must be
   * restored, because a failed query leaves the transaction usable.
   */
  void read(List<SqlStatement.Select<?>> selects) {
    hasSavepoint = !database.hasLockingReads() || !settings.after().isEmpty();
    send(selects, hasSavepoint ? List.of(RELEASE) : List.of());
  }

  /**
   * Reads rows by key together with the isolation level, which saves a round trip. The step must
   * have been created with {@link #BEFORE_FIRST_READ}, and has the real settings afterwards.
   */
  void readWithIsolation(List<SqlStatement.Select<?>> selects) {
    hasSavepoint = false;
    ResponseToken token =
        retryUntilDeadline(
            slice -> {
              var sent = new ResponseToken();
              new StatementPipeline(handle, database, slice.cancellingAtLockTimeout())
                  .send(sent.addTo(selects, database.syntax()));
              return sent;
            });
    settings = readSettings(() -> database.joinedSettings(handle, false, token.isolation()));
  }

  /**
   * Sends the statements, and then rolls back their changes. Throws {@link
   * HostTransactionLostException} if an optimistic check fails.
   */
  void sendAndRollBack(List<? extends SqlStatement> statements) {
    try {
      send(statements, List.of(UNDO, RELEASE));
    } catch (StoreGuardException changed) {
      throw new HostTransactionLostException(changed);
    }
  }

  /**
   * Sends writes that have optimistic checks. If a check fails in a transaction that reads from a
   * snapshot, throws {@link HostTransactionLostException}, because a retry would see the same stale
   * rows.
   *
   * <p>If something sends the writes twice, the second copy fails before it sets its savepoint. The
   * rollback then undoes a first copy that failed. After a first copy that succeeded, there is no
   * savepoint, so the transaction is lost.
   */
  void write(List<? extends SqlStatement> statements) {
    checks =
        () ->
            database
                .syntax()
                .failIfRepeatedOrFrozen(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE));
    try {
      send(statements);
    } catch (StoreGuardException changed) {
      throw reads() == ReadVisibility.SNAPSHOT
          ? new HostTransactionLostException(changed)
          : changed;
    }
  }

  private void send(List<? extends SqlStatement> statements, List<Simple> end) {
    retryUntilDeadline(
        slice -> {
          List<SqlStatement> all = new ArrayList<>(checks.get());
          all.addAll(begin(slice));
          all.addAll(statements);
          all.addAll(settings.after());
          all.addAll(end);
          new StatementPipeline(handle, database, slice).send(all);
          return all;
        });
  }

  /**
   * Runs a query, which sees committed rows and the uncommitted writes of the application's
   * transaction.
   */
  <R extends @Nullable Object> R query(HandleCallback<R, SQLException> query) {
    return retryUntilDeadline(querying(query));
  }

  private <R extends @Nullable Object> Work<R> querying(HandleCallback<R, SQLException> query) {
    return slice -> {
      pipeline.send(begin(slice));
      R result = query.withHandle(handle);
      List<Simple> end = new ArrayList<>(settings.after());
      end.add(RELEASE);
      pipeline.send(end);
      return result;
    };
  }

  private List<Simple> begin(Timeouts slice) {
    List<Simple> begin = new ArrayList<>(hasSavepoint ? List.of(new Simple(SAVEPOINT)) : List.of());
    begin.addAll(settings.before().apply(slice));
    return begin;
  }

  /** The database work of a step. Each call is one attempt, which uses the given timeouts. */
  @FunctionalInterface
  private interface Work<R extends @Nullable Object> {
    R run(Timeouts slice) throws SQLException;
  }

  /**
   * Runs {@code work}, and retries after each lock timeout until the call's deadline has passed.
   */
  private <R extends @Nullable Object> R retryUntilDeadline(Work<R> work) {
    LockWaitSlices slices = settings.slices();
    Duration slice = slices == null ? deadline.left() : slices.length();
    for (int attempt = 1; ; attempt++) {
      try {
        return run(work, slice);
      } catch (StoreTimeoutException locked) {
        if (deadline.isOver() || Thread.currentThread().isInterrupted()) {
          throw locked;
        }
        slice = slices == null || attempt >= MAX_SLICES ? deadline.left() : next(slices);
      }
    }
  }

  private Duration next(LockWaitSlices slices) {
    DeadlockCheck check = slices.deadlockCheck();
    boolean mayBeDeadlocked =
        check != null
            && run(
                querying(each -> each.createQuery(check.blocksOthers()).mapTo(boolean.class).one()),
                slices.length());
    return check != null && mayBeDeadlocked ? check.slice() : slices.length();
  }

  /**
   * Runs {@code work} once. The lock timeout is at most half the network timeout, because a network
   * timeout can close the connection.
   */
  private <R extends @Nullable Object> R run(Work<R> work, Duration slice) {
    Duration wait =
        Collections.min(List.of(slice, deadline.left(), timeouts.answer().dividedBy(2)));
    mayBePartial = true;
    try {
      R result =
          work.run(timeouts.withLock(Collections.max(List.of(wait, LockWaitDeadlines.STEP))));
      mayBePartial = false;
      return result;
    } catch (SQLException | JdbiException e) {
      RuntimeException failure = isReadOnly(e) ? readOnly(e) : failure(e, database);
      if (failure instanceof HostTransactionLostException lost) {
        abort(lost);
      } else if (SqlErrorKind.isNotSent(e)) {
        mayBePartial = false; // not even the savepoint was set
      } else {
        rollBackAfter(failure);
      }
      throw failure;
    } catch (RuntimeException | Error e) {
      rollBackAfter(e);
      throw e;
    } finally {
      if (mayBePartial) {
        guard.abort();
      }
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

  static StoreException failure(Exception e, Database database) {
    StoreException failure = SqlErrorKind.exception(e, database);
    boolean lost =
        failure instanceof StoreUnavailableException
            || (failure instanceof StoreConflictException
                && !(failure instanceof StoreGuardException));
    return lost ? new HostTransactionLostException(failure) : failure;
  }

  /**
   * Aborts a transaction that cannot continue, because some databases would otherwise let the
   * application commit it.
   */
  private void abort(HostTransactionLostException lost) {
    try (Statement statement = handle.getConnection().createStatement()) {
      database.abort(statement);
      if (!settings.afterRollback().isEmpty()) {
        pipeline.send(settings.afterRollback());
      }
    } catch (SQLException e) {
      lost.addSuppressed(e);
    }
    mayBePartial = false;
  }

  /**
   * Rolls back to the savepoint, if any, and verifies the connection. If the rollback fails, aborts
   * the whole transaction.
   *
   * <p>The rollback is sent twice for H2, which wakes waiting transactions before it releases the
   * row locks. Those transactions go back to sleep, and the second rollback wakes them again.
   */
  private void rollBackAfter(Throwable failure) {
    try {
      List<Simple> undo = new ArrayList<>(hasSavepoint ? List.of(UNDO, UNDO, RELEASE) : List.of());
      undo.addAll(settings.afterRollback());
      pipeline.send(undo);
      mayBePartial = false;
    } catch (SQLException e) {
      var lost = new HostTransactionLostException(e);
      lost.addSuppressed(failure);
      abort(lost);
      throw lost;
    }
  }
}
