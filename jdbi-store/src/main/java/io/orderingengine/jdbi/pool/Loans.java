package io.orderingengine.jdbi.pool;

import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * The allocation logic of a {@link ConnectionReserve}. It decides which waiting call gets which
 * connection, which connections to return to the pool, and how many to borrow. Guarded by the
 * reserve's lock.
 *
 * <p>No connection is held for long, so that the pool can retire connections and does not report a
 * leak. A reserved connection is returned after one second, as soon as its replacement has arrived.
 * Extra connections are returned after 100 ms, so that the application is not starved.
 */
final class Loans {
  private static final int MAX_KEPT = 2;
  private static final long TURN = Duration.ofMillis(100).toNanos();
  private static final long RENEWAL = Duration.ofSeconds(1).toNanos();

  /** A call that waits for a connection. */
  private record Request(Purpose purpose, long number, CompletableFuture<Connection> served) {}

  private final Queue<Request> requests =
      new PriorityQueue<>(
          Comparator.comparing(Request::purpose).thenComparingLong(Request::number));
  private final Deque<BorrowedConnection> idle = new ArrayDeque<>();
  private final IdentityHashMap<Connection, BorrowedConnection> used = new IdentityHashMap<>();
  private HostPool limits;
  private long lastRequest;

  /** The number of borrow requests to the pool that have not completed yet. */
  private int asked;

  /**
   * The {@code nanoTime} until which refilling is paused. During the pause, connections are
   * borrowed only for waiting calls.
   */
  private long nextRefill = System.nanoTime();

  /** The number of connections in use for queries. */
  private int queries;

  /**
   * The number of connections in use for reports. They are not counted as available, because a
   * report may run for minutes.
   */
  private int reports;

  Loans(HostPool limits) {
    this.limits = limits;
  }

  void resize(HostPool limits) {
    this.limits = limits;
  }

  /** Returns whether the pool's limits leave room for a reserve. */
  boolean canReserve() {
    return keptBeside(0) > 0;
  }

  /** Returns whether no call waits, and no connection is held or requested. */
  boolean isEmpty() {
    return requests.isEmpty() && idle.isEmpty() && used.isEmpty() && asked == 0;
  }

  /** Ends the refill pause that follows a failed borrow. */
  void refillNow() {
    nextRefill = System.nanoTime();
  }

  void request(Purpose purpose, CompletableFuture<Connection> served) {
    refillNow();
    requests.add(new Request(purpose, ++lastRequest, served));
  }

  long lastRequest() {
    return lastRequest;
  }

  /**
   * Marks a connection as idle again. Returns false if the connection does not belong to the
   * reserve.
   */
  boolean release(Connection connection) {
    BorrowedConnection loan = used.remove(connection);
    if (loan == null) {
      return false;
    }
    count(loan, -1);
    idle.push(loan);
    return true;
  }

  /** Adds a connection that was just borrowed from the pool. */
  void borrowed(Connection connection) {
    asked--;
    refillNow();
    idle.push(new BorrowedConnection(connection));
  }

  /**
   * Records a failed borrow, and fails the calls that were already waiting when the borrow began.
   *
   * @param last the number of the newest request when the borrow began
   * @return whether any call was failed
   */
  boolean refused(long last, Throwable refusal) {
    asked--;
    nextRefill = System.nanoTime() + RENEWAL;
    return fail(last, refusal);
  }

  /** Fails the waiting requests numbered up to {@code last}, and returns whether there were any. */
  boolean fail(long last, Throwable failure) {
    return requests.removeIf(
        request -> request.number() <= last && request.served().completeExceptionally(failure));
  }

  /** Moves all idle connections to {@code ended}. */
  void drain(List<BorrowedConnection> ended) {
    ended.addAll(idle);
    idle.clear();
  }

  /**
   * Moves surplus connections to {@code ended}, and lends idle connections to waiting calls.
   *
   * @return the number of connections to borrow; see {@link #missing}
   */
  int balance(List<BorrowedConnection> ended) {
    removeSurplus(ended);
    boolean isOld = idle.stream().anyMatch(loan -> loan.isOlderThan(RENEWAL));
    lend();
    return missing(isOld);
  }

  /**
   * Returns the number of connections to borrow, and counts them as pending. The caller must report
   * each result with {@link #borrowed} or {@link #refused}.
   *
   * @param isOld whether a reserved connection is due for replacement
   */
  int missing(boolean isOld) {
    int own = System.nanoTime() - nextRefill < 0 ? 0 : Math.max(kept() - held(), isOld ? 1 : 0);
    int wanted = Math.min(Math.max(requests.size(), own), limits.size() - held() - reports);
    int missing = Math.max(0, wanted - asked);
    asked += missing;
    return missing;
  }

  private void removeSurplus(List<BorrowedConnection> ended) {
    for (Iterator<BorrowedConnection> oldest = idle.descendingIterator(); oldest.hasNext(); ) {
      BorrowedConnection loan = oldest.next();
      boolean isOver = loan.isOlderThan(TURN) || (!loan.wasUsed && requests.isEmpty());
      if ((isOver && held() - queries > needed()) || loan.isClosed()) {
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
      BorrowedConnection loan = idle.pop();
      loan.purpose = next.purpose();
      loan.wasUsed = true;
      count(loan, 1);
      used.put(loan.connection, loan);
      requests.remove();
      next.served().complete(loan.connection);
    }
  }

  private void count(BorrowedConnection loan, int change) {
    switch (loan.purpose) {
      case COMMAND -> {}
      case QUERY -> queries += change;
      case REPORT -> reports += change;
    }
  }

  /**
   * Returns the number of connections held, idle or in use, excluding connections in use for
   * reports.
   */
  private int held() {
    return idle.size() + used.size() - reports;
  }

  /** Returns the number of connections that the reserve should keep. */
  private int kept() {
    return keptBeside(reports);
  }

  private int keptBeside(int reports) {
    return limits.mayBeEmpty() ? 0 : Math.max(0, Math.min(MAX_KEPT, (limits.size() - reports) / 2));
  }

  /**
   * Returns the minimum number of connections to hold, excluding connections in use for queries.
   * Only connections above this number are returned to the pool.
   */
  private int needed() {
    Request next = requests.peek();
    return next == null ? kept() : Math.max(kept(), left(next.purpose()) + 1);
  }

  /**
   * Returns the number of connections that must remain for purposes with a higher priority than
   * {@code purpose}.
   */
  private int left(Purpose purpose) {
    return switch (purpose) {
      case COMMAND -> 0;
      case QUERY -> Math.max(0, kept() - 1);
      case REPORT -> keptBeside(reports + 1);
    };
  }
}
