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
 * The bookkeeping of a {@link ConnectionReserve}: which call gets which connection, which
 * connections go back to the pool, and how many are missing. Guarded by the reserve's lock.
 *
 * <p>No connection stays for long, so that the pool can replace it and does not report a leak. The
 * reserved ones go back after a second, as soon as the pool has given others for them. The rest go
 * back after a short turn, so that the application has its turn too.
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

  /** How many connections the pool has been asked for. */
  private int asked;

  /** The time before which only waiting calls are a reason to ask the pool. */
  private long nextRefill = System.nanoTime();

  /** How many of the used connections serve queries. */
  private int queries;

  /** How many serve reports. Nobody can wait for these. */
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

  /** Ends the pause that follows a refusal of the pool. */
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

  /** Records that a call has ended. Returns false if its connection is not from the reserve. */
  boolean release(Connection connection) {
    BorrowedConnection loan = used.remove(connection);
    if (loan == null) {
      return false;
    }
    count(loan, -1);
    idle.push(loan);
    return true;
  }

  /** Records that the pool has given a connection. */
  void borrowed(Connection connection) {
    asked--;
    refillNow();
    idle.push(new BorrowedConnection(connection));
  }

  /**
   * Records that the pool has given no connection, and fails the calls that waited all that time.
   *
   * @param last the last request before the pool was asked
   * @return whether a call has received the failure
   */
  boolean refused(long last, Throwable refusal) {
    asked--;
    nextRefill = System.nanoTime() + RENEWAL;
    return fail(last, refusal);
  }

  /** Fails the waiting calls up to a request, and returns whether there were any. */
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
   * Moves surplus connections to {@code ended}, and lends others to waiting calls.
   *
   * @return how many connections are {@link #missing}
   */
  int balance(List<BorrowedConnection> ended) {
    removeSurplus(ended);
    boolean isOld = idle.stream().anyMatch(loan -> loan.isOlderThan(RENEWAL));
    lend();
    return missing(isOld);
  }

  /**
   * Returns how many connections to borrow; each ends in {@link #borrowed} or {@link #refused}.
   *
   * @param isOld whether a reserved connection is due to be exchanged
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

  /** Returns how many connections there are for commands and queries. */
  private int held() {
    return idle.size() + used.size() - reports;
  }

  /** Returns how many of the held connections are reserved. */
  private int kept() {
    return keptBeside(reports);
  }

  private int keptBeside(int reports) {
    return limits.mayBeEmpty() ? 0 : Math.max(0, Math.min(MAX_KEPT, (limits.size() - reports) / 2));
  }

  /** Returns how many must be there, besides those that serve queries, before any goes back. */
  private int needed() {
    Request next = requests.peek();
    return next == null ? kept() : Math.max(kept(), left(next.purpose()) + 1);
  }

  /** Returns how many connections must be left for more urgent purposes. */
  private int left(Purpose purpose) {
    return switch (purpose) {
      case COMMAND -> 0;
      case QUERY -> Math.max(0, kept() - 1);
      case REPORT -> keptBeside(reports + 1);
    };
  }
}
