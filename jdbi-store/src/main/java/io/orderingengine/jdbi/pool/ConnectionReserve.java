package io.orderingengine.jdbi.pool;

import io.orderingengine.check.ThrottledLogger;
import io.orderingengine.jdbi.pool.PoolMonitor.State;
import java.lang.System.Logger;
import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The connections that the stores on one pool have borrowed from it. Thread-safe.
 *
 * <p>Callers may hold connections while they wait for the engine: on Spring Boot, each web request
 * keeps the connection of its first query. If they held all, the engine would wait for them, and
 * they for the engine. So the reserve keeps its last connections, and a call that waits here gets
 * the next one that is free: a reserved one, or another one that the pool can spare. {@link Loans}
 * decides which. Only {@link ReserveThreads} ask the pool, because the pool may keep them waiting.
 *
 * <p>The reserve follows the pool. It reads the pool's state at each change, and a timer reads the
 * state and the limits while nothing else happens. If the pool is suspended or closed, or no store
 * is open, all connections go back and waiting calls fail; the engine retries them until their
 * timeout. The threads run only while a store is open and the pool is not closed.
 *
 * <p>Some pools show that they are closed only by refusing a connection, which the next renewal
 * detects. If such a pool has no room for a reserve, there are no renewals, so no timer runs and
 * the calls read its limits.
 *
 * <p>The reserve asks for its next connections while the pool is still suspended, so that it is
 * ahead of the callers who queue up there. Otherwise they would take every connection when the pool
 * resumes. HikariCP's wait cannot be interrupted, so these threads end only after it has resumed.
 */
final class ConnectionReserve {
  private static final Logger LOG = System.getLogger("io.orderingengine.jdbi");

  private static final Map<Object, WeakReference<ConnectionReserve>> BY_POOL = new WeakHashMap<>();

  private final DataSource pool;
  private final PoolMonitor monitor;
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final ThrottledLogger logger = new ThrottledLogger(LOG);

  /** Guards all that follows. */
  private final ReentrantLock lock = new ReentrantLock();

  /** The stores that are open. Programs need not close them. */
  private final Set<Object> users = Collections.newSetFromMap(new WeakHashMap<>());

  private final Loans loans;
  private @Nullable ReserveThreads threads;

  private ConnectionReserve(DataSource pool, PoolMonitor monitor) {
    this.pool = pool;
    this.monitor = monitor;
    loans = new Loans(monitor.limits());
  }

  /**
   * Returns the reserve that all stores on a pool share, or null if the pool's size is unknown. A
   * second data source on the same pool has none either, because its connections may have other
   * settings.
   */
  static @Nullable ConnectionReserve of(DataSource dataSource, HostPool pool, PoolMonitor monitor) {
    if (pool.size() == 0) {
      return null;
    }
    synchronized (BY_POOL) {
      WeakReference<ConnectionReserve> known = BY_POOL.get(pool.identity());
      ConnectionReserve reserve = known == null ? null : known.get();
      if (reserve == null) {
        reserve = new ConnectionReserve(dataSource, monitor);
        BY_POOL.put(pool.identity(), new WeakReference<>(reserve));
      }
      return reserve.pool == dataSource ? reserve : null;
    }
  }

  /** Keeps connections for a store from now on. */
  void enter(Object user) {
    change(
        () -> {
          loans.refillNow();
          return users.add(user);
        });
  }

  /** Returns all connections and ends all threads, unless another store is open. */
  void leave(Object user) {
    change(() -> users.remove(user));
  }

  /**
   * Waits for a connection, even if interrupted. If the pool has no room for a reserve, the calling
   * thread borrows from it directly.
   *
   * @throws SQLException if the pool gives none, and no other is free in the meantime
   */
  Connection take(Purpose purpose, Object user) throws SQLException {
    var served = new CompletableFuture<Connection>();
    if (monitor.hasRefusedAsClosed()) {
      return monitor.borrow(pool); // a wrapper may have a new pool by now
    }
    if (!change(() -> request(purpose, user, served))) {
      return borrowDirectly();
    }
    try {
      return served.join();
    } catch (CompletionException refused) {
      throw refused.getCause() instanceof SQLException e ? e : new SQLException(refused.getCause());
    }
  }

  private Connection borrowDirectly() throws SQLException {
    if (!monitor.hasClosedGetter()) {
      followPool(); // in place of the timer
    }
    monitor.requireOpen();
    return monitor.borrow(pool);
  }

  private boolean request(Purpose purpose, Object user, CompletableFuture<Connection> served) {
    users.add(user);
    if (!loans.canReserve()) {
      return false;
    }
    loans.request(purpose, served);
    return true;
  }

  void giveBack(Connection connection) throws SQLException {
    if (!change(() -> loans.release(connection))) {
      connection.close();
    }
  }

  /** Makes a change, does what follows from it, and returns the change's result. */
  private boolean change(BooleanSupplier change) {
    List<BorrowedConnection> ended = new ArrayList<>(0);
    State state = monitor.state();
    ReserveThreads retired = null;
    lock.lock();
    try {
      boolean result = change.getAsBoolean();
      if (users.isEmpty() || state == State.CLOSED || wouldMissClosing()) {
        retired = threads;
        threads = null;
        drain(state, ended);
      } else {
        serve(state, ended);
      }
      return result;
    } finally {
      lock.unlock();
      giveToPool(ended, state);
      if (retired != null) {
        retired.close();
      }
    }
  }

  /** Returns whether the timer could never detect that the pool has been closed. */
  private boolean wouldMissClosing() {
    return !monitor.hasClosedGetter() && !loans.canReserve() && loans.isEmpty();
  }

  private void drain(State state, List<BorrowedConnection> ended) {
    loans.drain(ended);
    loans.fail(
        loans.lastRequest(),
        state == State.OPEN ? new SQLException("the store is closed") : state.refusal());
  }

  private void serve(State state, List<BorrowedConnection> ended) {
    ReserveThreads running;
    try {
      running = threads();
    } catch (OutOfMemoryError noThread) {
      loans.fail(loans.lastRequest(), noThread);
      loans.drain(ended);
      logger.warnPerMessage("the connection reserve cannot start its timer", noThread);
      return;
    }
    if (state == State.SUSPENDED) {
      drain(state, ended);
      ask(running, loans.missing(false));
    } else {
      ask(running, loans.balance(ended));
    }
  }

  private ReserveThreads threads() {
    if (threads == null) {
      var started = new ReserveThreads(loader);
      started.repeat(this::followPool);
      threads = started;
    }
    return threads;
  }

  private void followPool() {
    try {
      HostPool limits = monitor.limits();
      change(
          () -> {
            loans.resize(limits);
            return true;
          });
    } catch (RuntimeException | Error failure) {
      logger.warnPerMessage(
          "the connection reserve could not check the pool and will try again", failure);
    }
  }

  private void ask(ReserveThreads running, int connections) {
    long last = loans.lastRequest();
    for (int i = 0; i < connections; i++) {
      try {
        running.execute(() -> borrow(last));
      } catch (OutOfMemoryError noThread) {
        loans.refused(last, noThread);
      }
    }
  }

  /**
   * Borrows a connection, which may take as long as the pool's timeout.
   *
   * @param last the last request that has waited all this time
   */
  private void borrow(long last) {
    Connection connection;
    try {
      connection = connection();
    } catch (SQLException | RuntimeException | Error refusal) {
      boolean isExplained = change(() -> loans.refused(last, refusal) || threads == null);
      if (!isExplained && monitor.state() == State.OPEN) {
        logger.warnPerMessage(
            "the connection reserve got no connection from the pool and will try again", refusal);
      }
      return;
    }
    change(
        () -> {
          loans.borrowed(connection);
          return true;
        });
  }

  private Connection connection() throws SQLException {
    if (monitor.state() == State.CLOSED) {
      throw State.CLOSED.refusal();
    }
    Connection connection = monitor.borrow(pool);
    try {
      var unused = connection.getMetaData(); // Spring's lazy connections are only now real ones
      return connection;
    } catch (SQLException | RuntimeException | Error broken) {
      close(new BorrowedConnection(connection));
      throw broken;
    }
  }

  private void giveToPool(List<BorrowedConnection> ended, State state) {
    for (BorrowedConnection loan : ended) {
      if (state == State.CLOSED) {
        loan.closePhysical();
      }
      close(loan);
    }
  }

  /**
   * Returns a connection to the pool. A broken one may fail, because the pool tries to reset it.
   */
  private void close(BorrowedConnection loan) {
    boolean isBroken = loan.isClosed();
    try {
      loan.connection.close();
    } catch (SQLException | RuntimeException failure) {
      if (!isBroken) {
        logger.warnPerMessage("a connection could not be returned to the pool", failure);
      }
    }
  }
}
