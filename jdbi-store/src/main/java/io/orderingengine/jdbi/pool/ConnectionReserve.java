package io.orderingengine.jdbi.pool;

import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The connections that the stores on one pool have borrowed from it. Thread-safe.
 *
 * <p>Callers may hold connections while they wait for the engine: on Spring Boot, each web request
 * keeps that of its first query. If they held all, the engine would wait for them, and they for the
 * engine. So it never gives back its last connections, and whoever waits here gets the next one
 * that is free: one of these, or another one that the pool can spare.
 *
 * <p>Only threads of the reserve ask the pool, because the pool may keep them waiting. No
 * connection stays here for long, so that the pool can replace it and does not take it for lost:
 * the last ones go back as soon as the pool has given others for them. The rest go back after a
 * short turn, so that the application has its turn too.
 */
final class ConnectionReserve {
  private static final int MAX_KEPT = 2;
  private static final long TURN = Duration.ofMillis(100).toNanos();
  private static final long RENEWAL = Duration.ofSeconds(1).toNanos();

  private static final Map<Object, WeakReference<ConnectionReserve>> BY_POOL = new WeakHashMap<>();

  private final DataSource pool;
  private final BooleanSupplier isPoolClosed;
  private final int size;

  private final Executor borrowers = Executors.newCachedThreadPool(threads());

  /** Guards all that follows. */
  private final ReentrantLock lock = new ReentrantLock();

  /** The stores that are open. Programs need not close them. */
  private final Set<Object> users = Collections.newSetFromMap(new WeakHashMap<>());

  private final Queue<Request> requests =
      new PriorityQueue<>(
          Comparator.comparing(Request::purpose).thenComparingLong(Request::number));
  private final Deque<Loan> idle = new ArrayDeque<>();
  private final IdentityHashMap<Connection, Loan> used = new IdentityHashMap<>();

  /** How many connections the pool has been asked for. */
  private int asked;

  /** Whether the pool has refused one since it was last needed. */
  private boolean isRefused;

  /** How many of the used connections serve queries. */
  private int queries;

  /** How many serve reports. Nobody can wait for these. */
  private int reports;

  private long lastNumber;
  private @Nullable Long nextLook;

  private ConnectionReserve(DataSource pool, HostPool host) {
    this.pool = pool;
    isPoolClosed = host.isClosed();
    size = host.size();
  }

  /** A call that waits for a connection. */
  private record Request(Purpose purpose, long number, CompletableFuture<Connection> served) {}

  /** A connection of the pool. */
  private static final class Loan {
    final Connection connection;
    final long begin = System.nanoTime();
    Purpose purpose = Purpose.COMMAND;
    boolean wasUsed;

    Loan(Connection connection) {
      this.connection = connection;
    }

    boolean isOlderThan(long nanos) {
      return System.nanoTime() - begin > nanos;
    }

    /** Pools may hide that the connection behind theirs is closed. */
    boolean isClosed() {
      try {
        return connection.isClosed() || behind().isClosed();
      } catch (SQLException notKnown) {
        return false;
      }
    }

    private Connection behind() throws SQLException {
      return connection.isWrapperFor(Connection.class)
          ? connection.unwrap(Connection.class)
          : connection;
    }

    /** Ends what a closed pool has forgotten: drivers may not let it abort connections. */
    void closeBehind() {
      try {
        behind().close();
      } catch (SQLException | RuntimeException e) {
        // The pool has closed it.
      }
    }
  }

  /**
   * Returns the reserve that all stores on a pool share, or null if there is none: it needs a pool
   * of known size, with a connection to spare. A second data source on the same pool has none
   * either, because its connections may have other settings.
   */
  static @Nullable ConnectionReserve of(DataSource dataSource, HostPool pool) {
    if (pool.size() < 2 || pool.mayBeEmpty()) {
      return null;
    }
    synchronized (BY_POOL) {
      WeakReference<ConnectionReserve> known = BY_POOL.get(pool.identity());
      ConnectionReserve reserve = known == null ? null : known.get();
      if (reserve == null) {
        reserve = new ConnectionReserve(dataSource, pool);
        BY_POOL.put(pool.identity(), new WeakReference<>(reserve));
      }
      return reserve.pool == dataSource ? reserve : null;
    }
  }

  /** Creates threads that know nothing of the calling one but its class loader. */
  private static ThreadFactory threads() {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return work -> {
      var thread = new Thread(null, work, "ordering-engine-connections", 0, false);
      thread.setDaemon(true);
      thread.setContextClassLoader(loader);
      return thread;
    };
  }

  /** Keeps connections for a store, from now on or from its next call. */
  void enter(Object user) {
    change(() -> users.add(user));
  }

  /** Gives back what no other store needs. */
  void leave(Object user) {
    change(() -> users.remove(user));
  }

  /**
   * Waits for a connection, even if interrupted.
   *
   * @throws SQLException if the pool gives none, and no other is free in the meantime
   */
  Connection take(Purpose purpose, Object user) throws SQLException {
    var served = new CompletableFuture<Connection>();
    change(
        () -> {
          users.add(user);
          isRefused = false;
          requests.add(new Request(purpose, ++lastNumber, served));
        });
    try {
      return served.join();
    } catch (CompletionException refused) {
      throw refused.getCause() instanceof SQLException e ? e : new SQLException(refused.getCause());
    }
  }

  void giveBack(Connection connection) {
    change(
        () -> {
          Loan loan = Objects.requireNonNull(used.remove(connection));
          count(loan, -1);
          idle.push(loan);
        });
  }

  /** Makes a change, and does what follows from it. */
  private void change(Runnable change) {
    List<Loan> ended = new ArrayList<>(0);
    boolean isClosed = isPoolClosed.getAsBoolean();
    lock.lock();
    try {
      change.run();
      end(isClosed, ended);
      boolean isOld = idle.stream().anyMatch(loan -> loan.isOlderThan(RENEWAL));
      lend();
      ask(isOld);
      lookAgain();
    } finally {
      lock.unlock();
    }
    if (isClosed) {
      ended.forEach(Loan::closeBehind);
    }
    ended.forEach(loan -> close(loan.connection));
  }

  private void count(Loan loan, int change) {
    switch (loan.purpose) {
      case COMMAND -> {}
      case QUERY -> queries += change;
      case REPORT -> reports += change;
    }
  }

  /** How many connections there are for commands and queries. */
  private int held() {
    return idle.size() + used.size() - reports;
  }

  /** How many of them stay as long as a store is open. */
  private int kept() {
    return users.isEmpty() ? 0 : keptBeside(reports);
  }

  private int keptBeside(int reports) {
    return Math.min(MAX_KEPT, (size - reports) / 2);
  }

  /** How many must be there, besides those that serve queries, before any goes back. */
  private int needed() {
    Request next = requests.peek();
    return next == null ? kept() : Math.max(kept(), left(next.purpose()) + 1);
  }

  /** Removes the connections that go back to the pool: all if it is closed. */
  private void end(boolean isClosed, List<Loan> ended) {
    for (Iterator<Loan> oldest = idle.descendingIterator(); oldest.hasNext(); ) {
      Loan loan = oldest.next();
      boolean isOver =
          users.isEmpty() || loan.isOlderThan(TURN) || (!loan.wasUsed && requests.isEmpty());
      if (isClosed || (isOver && held() - queries > needed()) || loan.isClosed()) {
        oldest.remove();
        ended.add(loan);
      }
    }
  }

  private void lend() {
    for (Request next = requests.peek(); next != null; next = requests.peek()) {
      if (idle.isEmpty() || held() - queries <= left(next.purpose())) {
        return;
      }
      Loan loan = idle.pop();
      loan.purpose = next.purpose();
      loan.wasUsed = true;
      count(loan, 1);
      used.put(loan.connection, loan);
      requests.remove();
      next.served().complete(loan.connection);
    }
  }

  /** How many connections must be left for what is more urgent. */
  private int left(Purpose purpose) {
    return switch (purpose) {
      case COMMAND -> 0;
      case QUERY -> Math.max(0, keptBeside(reports) - 1);
      case REPORT -> keptBeside(reports + 1);
    };
  }

  /** Asks the pool for as many connections as are missing. */
  private void ask(boolean isOld) {
    int own = isRefused ? 0 : Math.max(kept() - held(), isOld ? 1 : 0);
    int missing = Math.min(Math.max(requests.size(), own), size - held() - reports) - asked;
    long last = lastNumber;
    for (int i = 0; i < missing; i++) {
      asked++;
      try {
        borrowers.execute(() -> borrow(last));
      } catch (OutOfMemoryError noThread) {
        refuse(last, noThread);
      }
    }
  }

  /**
   * Borrows a connection, which may take as long as the pool's timeout.
   *
   * @param last the last request that has waited all this time
   */
  private void borrow(long last) {
    try {
      Connection connection = connection();
      change(
          () -> {
            asked--;
            isRefused = false;
            idle.push(new Loan(connection));
          });
    } catch (SQLException | RuntimeException | Error refusal) {
      change(() -> refuse(last, refusal));
    }
  }

  private Connection connection() throws SQLException {
    Connection connection = pool.getConnection();
    try {
      var unused = connection.getMetaData(); // Spring's lazy connections are only now real ones
      return connection;
    } catch (SQLException | RuntimeException | Error broken) {
      close(connection);
      throw broken;
    }
  }

  private void refuse(long last, Throwable refusal) {
    asked--;
    isRefused = true;
    requests.removeIf(
        request -> request.number() <= last && request.served().completeExceptionally(refusal));
  }

  /** Comes back to connections that nobody has used until then. */
  private void lookAgain() {
    long next = System.nanoTime() + (held() > kept() ? TURN : RENEWAL);
    if (!idle.isEmpty() && (nextLook == null || next - nextLook < 0)) {
      nextLook = next;
      CompletableFuture.delayedExecutor(next - System.nanoTime(), TimeUnit.NANOSECONDS, borrowers)
          .execute(
              () ->
                  change(
                      () -> {
                        nextLook = null;
                        isRefused = false;
                      }));
    }
  }

  private static void close(Connection connection) {
    try {
      connection.close();
    } catch (SQLException | RuntimeException e) {
      // The pool replaces it.
    }
  }
}
