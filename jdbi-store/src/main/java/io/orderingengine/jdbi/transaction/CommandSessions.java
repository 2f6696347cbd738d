package io.orderingengine.jdbi.transaction;

import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.rows.LockStatements;
import io.orderingengine.spi.RowKeys;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jdbi.v3.core.JdbiException;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the sessions in which commands read and commit. Each step borrows a connection, unless
 * its thread {@linkplain io.orderingengine.spi.OrderingStore#whileLocking holds row locks}.
 * Thread-safe.
 */
final class CommandSessions {
  /** Long enough to get a row between two of the engine's own commits. */
  private static final long TRY_LOCK_NANOS = Duration.ofMillis(50).toNanos();

  private static final long TRY_LOCK_PAUSE_NANOS = Duration.ofMillis(1).toNanos();

  @SuppressWarnings("ThreadLocalUsage") // each store has its own connections
  private final ThreadLocal<@Nullable StoreSession> locking = new ThreadLocal<>();

  private final StoreSessionFactory sessions;
  private final LockStatements locks;

  CommandSessions(StoreSessionFactory sessions, StoreTables tables) {
    this.sessions = sessions;
    locks = new LockStatements(tables);
  }

  <R extends @Nullable Object> R run(StoreSessionFactory.Work<R> work) {
    StoreSession session = locking.get();
    try {
      return session != null && session.holdsLocks() ? work.with(session) : sessions.run(work);
    } catch (SQLException | JdbiException e) {
      throw sessions.failure(e);
    }
  }

  boolean holdsLocks() {
    StoreSession session = locking.get();
    return session != null && session.holdsLocks();
  }

  boolean whileLocking(RowKeys rows, Duration timeout, Runnable calls) {
    return sessions.run(
        session -> {
          session.lock(locks.await(rows, timeout), timeout);
          try {
            locking.set(session);
            calls.run();
            return true;
          } finally {
            locking.remove();
            session.unlock();
          }
        });
  }

  /**
   * Releases this thread's locks before it borrows a second connection, because the transactions
   * that wait for the locks may hold all other connections.
   */
  void unlock() {
    StoreSession session = locking.get();
    if (session != null) {
      session.unlock();
    }
  }

  RowKeys lockedRows(RowKeys keys) {
    return run(
        session ->
            session.holdsLocks()
                ? tryLock(keys, session)
                : locks.findLocked(keys, session::tryLocks));
  }

  private RowKeys tryLock(RowKeys keys, StoreSession session) throws SQLException {
    RowKeys missing = locks.tryLock(keys, session::selectUnderLocks);
    long end = System.nanoTime() + TRY_LOCK_NANOS;
    while (missing.size() > 0 && end - System.nanoTime() > 0) {
      LockSupport.parkNanos(TRY_LOCK_PAUSE_NANOS);
      missing = locks.tryLock(missing, session::selectUnderLocks);
    }
    return missing;
  }
}
