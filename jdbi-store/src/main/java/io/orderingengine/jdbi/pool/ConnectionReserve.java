package io.orderingengine.jdbi.pool;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.pool.PoolMonitor.State;
import io.orderingengine.support.ThrottledLogger;
import java.lang.System.Logger;
import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Reserves a few of a pool's connections for the engine. All stores on the pool share one reserve.
 * Thread-safe.
 *
 * <p>Callers may hold connections while they wait for the engine. On Spring Boot, for example, each
 * web request keeps the connection of its first query. If callers held every connection, they would
 * deadlock with the engine. The reserve therefore always keeps a minimum number of connections. A
 * waiting call gets the next free connection, either a reserved one or an extra one from the pool;
 * {@link ReserveAllocator} decides which. Only {@link ReserveThreads} borrow from the pool, because
 * borrowing may block.
 *
 * <p>The reserve reads the pool's state on every operation. A timer also polls the pool's state and
 * size limits. If the pool is suspended or closed, or no store is open, the reserve returns all
 * connections and fails the waiting calls. The engine retries those calls until they time out. The
 * reserve's threads run only while a store is open and the pool is not closed.
 *
 * <p>Some pools have no {@code isClosed} getter. The reserve detects that such a pool is closed
 * when borrowing a replacement connection fails. If such a pool is too small for a reserve, the
 * reserve never borrows and could not stop its timer. It therefore runs no timer, and each call
 * reads the size limits instead.
 *
 * <p>While the pool is suspended, the reserve requests its next connections in advance, so that it
 * is ahead of the application's threads in the pool's queue. Otherwise those threads would take
 * every connection when the pool resumes. HikariCP's wait cannot be interrupted, so the reserve's
 * threads end only after the pool resumes.
 *
 * <p>A full heap must not make the reserve lose track of a connection, or calls would wait forever.
 * Returned connections and finished borrows are therefore recorded without allocating. If the
 * rebalancing that follows runs out of memory, the timer repeats it.
 */
final class ConnectionReserve {
  private static final Logger LOG = System.getLogger("io.orderingengine.jdbi");

  private static final Map<Object, WeakReference<ConnectionReserve>> BY_POOL = new WeakHashMap<>();

  /** Ends a wait if the pool has no timeout. */
  private static final Duration LONGEST_WAIT = Duration.ofDays(1);

  private final DataSource pool;
  private final Database database;
  private final PoolMonitor monitor;
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final ThrottledLogger logger = new ThrottledLogger(LOG);

  /**
   * Guards the fields below. A monitor needs no heap, and is never passed to a virtual thread that
   * has no carrier.
   */
  private final Object lock = new Object();

  /**
   * The open stores. They are referenced weakly, because applications are not required to close
   * them.
   */
  private final Set<Object> stores = Collections.newSetFromMap(new WeakHashMap<>());

  private final ReserveAllocator allocator;
  private @Nullable ReserveThreads threads;

  private ConnectionReserve(DataSource pool, PoolMonitor monitor, Database database) {
    this.pool = pool;
    this.database = database;
    this.monitor = monitor;
    allocator = new ReserveAllocator(monitor.limits());
  }

  /**
   * Returns the reserve that all stores on a pool share, or null if the pool's size is unknown.
   * Also returns null for a second data source on the same pool, because its connections may have
   * different settings.
   */
  static @Nullable ConnectionReserve of(
      DataSource dataSource, PoolInfo pool, PoolMonitor monitor, Database database) {
    if (pool.size() == 0) {
      return null;
    }
    synchronized (BY_POOL) {
      WeakReference<ConnectionReserve> known = BY_POOL.get(pool.identity());
      ConnectionReserve reserve = known == null ? null : known.get();
      if (reserve == null) {
        reserve = new ConnectionReserve(dataSource, monitor, database);
        BY_POOL.put(pool.identity(), new WeakReference<>(reserve));
      }
      return reserve.pool == dataSource ? reserve : null;
    }
  }

  /** Registers an open store, and starts reserving connections. */
  void register(Object store) {
    update(
        () -> {
          allocator.refillNow();
          return stores.add(store);
        });
  }

  /**
   * Unregisters a store. If no other store is open, returns all connections and stops all threads.
   */
  void unregister(Object store) {
    update(() -> stores.remove(store));
  }

  /**
   * Waits uninterruptibly for a connection. If the pool is too small for a reserve, the calling
   * thread borrows from the pool directly.
   *
   * @param timeout how long to wait for the reserve, or null to wait as long as the pool does
   * @throws SQLException if borrowing from the pool fails before a reserved connection becomes free
   */
  Connection acquire(ConnectionPurpose purpose, Object store, @Nullable Duration timeout)
      throws SQLException {
    var result = new CompletableFuture<Connection>();
    if (monitor.hasRefusedAsClosed()) {
      return borrowGuarded(); // a new pool may have replaced the closed pool
    }
    try {
      return update(() -> request(purpose, store, result))
          ? await(result, timeout)
          : borrowDirectly();
    } catch (CompletionException refused) {
      throw refused.getCause() instanceof SQLException e ? e : new SQLException(refused.getCause());
    } catch (OutOfMemoryError e) {
      if (!result.complete(null) && !result.isCompletedExceptionally()) {
        release(result.getNow(null)); // the request was served before it could be withdrawn
      }
      throw e;
    }
  }

  private Connection await(CompletableFuture<Connection> result, @Nullable Duration timeout)
      throws SQLException {
    if (!result.isDone()) {
      var done = new CountDownLatch(1);
      var unused = result.whenComplete((connection, failure) -> done.countDown());
      if (!TimedWait.uninterruptibly(
              timeout == null ? LONGEST_WAIT : timeout,
              nanos -> done.await(nanos, TimeUnit.NANOSECONDS))
          && update(() -> allocator.withdraw(result))) {
        throw new SQLTransientConnectionException(
            "none became available within the call's timeout");
      }
    }
    return result.getNow(null);
  }

  private Connection borrowDirectly() throws SQLException {
    if (!monitor.hasClosedGetter()) {
      refreshLimits(); // no timer refreshes this pool's size limits
    }
    monitor.requireOpen();
    return borrowGuarded();
  }

  private Connection borrowGuarded() throws SQLException {
    return ConnectionGuard.wrapOrClose(monitor.borrow(pool), database);
  }

  private boolean request(
      ConnectionPurpose purpose, Object store, CompletableFuture<Connection> result) {
    stores.add(store);
    if (!allocator.canReserve()) {
      return false;
    }
    allocator.request(purpose, result);
    return true;
  }

  void release(Connection connection) throws SQLException {
    ConnectionGuard.closeIfBroken(connection, database);
    boolean isReserved;
    synchronized (lock) {
      isReserved = allocator.release(connection);
    }
    if (!isReserved) {
      connection.close();
    }
    update(() -> true);
  }

  /**
   * Runs {@code change} under the lock, and returns its result. After the change, lends connections
   * to waiting calls, and returns connections to the pool or requests new ones as needed.
   */
  private boolean update(BooleanSupplier change) {
    List<BorrowedConnection> toReturn = new ArrayList<>(0);
    State state = monitor.state();
    ReserveThreads retired = null;
    try {
      synchronized (lock) {
        boolean result = change.getAsBoolean();
        if (stores.isEmpty() || state == State.CLOSED || cannotDetectClosedPool()) {
          retired = threads;
          threads = null;
          drain(state, toReturn);
        } else {
          serve(state, toReturn);
        }
        return result;
      }
    } finally {
      returnToPool(toReturn, state);
      if (retired != null) {
        retired.close();
      }
    }
  }

  /** Returns whether the timer would be unable to detect that the pool has been closed. */
  private boolean cannotDetectClosedPool() {
    return !monitor.hasClosedGetter() && !allocator.canReserve() && allocator.isEmpty();
  }

  private void drain(State state, List<BorrowedConnection> toReturn) {
    allocator.drain(toReturn);
    allocator.fail(
        allocator.lastRequest(),
        state == State.OPEN ? new SQLException("the store is closed") : state.refusal());
  }

  private void serve(State state, List<BorrowedConnection> toReturn) {
    ReserveThreads running;
    try {
      running = threads();
    } catch (OutOfMemoryError noThread) {
      allocator.fail(allocator.lastRequest(), noThread);
      allocator.drain(toReturn);
      logger.warnPerMessage("the connection reserve cannot start its timer", noThread);
      return;
    }
    if (state == State.SUSPENDED) {
      drain(state, toReturn);
      borrowInBackground(running, allocator.planBorrows(false));
    } else {
      borrowInBackground(running, allocator.rebalance(toReturn));
    }
  }

  private ReserveThreads threads() {
    if (threads == null) {
      var started = new ReserveThreads(loader);
      started.repeat(this::refreshLimits);
      threads = started;
    }
    return threads;
  }

  private void refreshLimits() {
    try {
      PoolInfo limits = monitor.limits();
      update(
          () -> {
            allocator.resize(limits);
            return true;
          });
    } catch (RuntimeException | Error failure) {
      logger.warnPerMessage(
          "the connection reserve could not check the pool and will try again", failure);
    }
  }

  private void borrowInBackground(ReserveThreads running, int connections) {
    long last = allocator.lastRequest();
    for (int i = 0; i < connections; i++) {
      try {
        running.execute(() -> borrow(last));
      } catch (OutOfMemoryError noThread) {
        allocator.borrowFailed(last, noThread);
      }
    }
  }

  /**
   * Borrows a connection for the reserve, blocking for up to the pool's timeout.
   *
   * @param last the sequence number of the newest request that is waiting for a connection. If
   *     borrowing fails, that request and all older requests fail.
   */
  private void borrow(long last) {
    BorrowedConnection borrowed = null;
    Throwable refusal = null;
    try {
      borrowed = connection();
    } catch (SQLException | RuntimeException | Error e) {
      refusal = e;
    }
    boolean isReported = true;
    synchronized (lock) {
      if (borrowed != null) {
        allocator.borrowSucceeded(borrowed);
      } else if (refusal != null) {
        isReported = allocator.borrowFailed(last, refusal) || threads == null;
      }
    }
    update(() -> true);
    if (refusal != null && !isReported && monitor.state() == State.OPEN) {
      logger.warnPerMessage(
          "the connection reserve got no connection from the pool and will try again", refusal);
    }
  }

  private BorrowedConnection connection() throws SQLException {
    if (monitor.state() == State.CLOSED) {
      throw State.CLOSED.refusal();
    }
    Connection connection = borrowGuarded();
    try {
      var unused = connection.getMetaData(); // initializes Spring's lazy connection
      return new BorrowedConnection(connection);
    } catch (SQLException | RuntimeException | Error broken) {
      close(connection);
      throw broken;
    }
  }

  private void returnToPool(List<BorrowedConnection> toReturn, State state) {
    for (int i = 0; i < toReturn.size(); i++) {
      BorrowedConnection borrowed = toReturn.get(i);
      if (state == State.CLOSED) {
        borrowed.closePhysical();
      }
      close(borrowed.connection);
    }
  }

  /**
   * Returns a connection to the pool. A failure is not logged if the connection is broken, because
   * the pool's attempt to reset such a connection is expected to fail.
   */
  private void close(Connection connection) {
    boolean isBroken = false;
    try (connection) {
      isBroken = BorrowedConnection.isClosed(connection);
    } catch (SQLException | RuntimeException | OutOfMemoryError failure) {
      if (!isBroken) {
        logger.warnPerMessage("a connection could not be returned to the pool", failure);
      }
    }
  }
}
