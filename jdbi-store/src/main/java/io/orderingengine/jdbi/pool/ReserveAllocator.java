package io.orderingengine.jdbi.pool;

import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The allocation logic of a {@link ConnectionReserve}. It decides which waiting call gets which
 * connection, which connections to return to the pool, and how many to borrow. Guarded by the
 * reserve's lock.
 *
 * <p>No connection is held for long, so that the pool can retire connections and does not report a
 * leak. A reserved connection is returned after one second, as soon as its replacement has arrived.
 * Extra connections are returned after 100 ms, so that the application is not starved.
 *
 * <p>Commands are served first, but pass a waiting query only {@link #MAX_OVERTAKES} times in a
 * row.
 */
final class ReserveAllocator {
  private static final int MAX_RESERVED = 2;
  private static final int MAX_OVERTAKES = 4;
  private static final long EXTRA_HOLD_NANOS = Duration.ofMillis(100).toNanos();
  private static final long RENEWAL_NANOS = Duration.ofSeconds(1).toNanos();

  /** A call that waits for a connection. */
  private record Request(
      ConnectionPurpose purpose, long number, CompletableFuture<Connection> served) {}

  private final Queue<Request> requests = new ArrayDeque<>();
  private final Deque<BorrowedConnection> idle = new ArrayDeque<>();
  private final IdentityHashMap<Connection, BorrowedConnection> inUse = new IdentityHashMap<>();
  private PoolInfo limits;
  private long lastRequest;
  private int overtakes;

  /** The number of borrow requests to the pool that have not completed yet. */
  private int pendingBorrows;

  /**
   * The {@code nanoTime} until which refilling is paused. During the pause, connections are
   * borrowed only for waiting calls.
   */
  private long nextRefill = System.nanoTime();

  /** The number of connections in use for queries. */
  private int queryConnections;

  /**
   * The number of connections in use for reporting queries. These connections do not count as
   * available, because a reporting query can run for minutes.
   */
  private int reportConnections;

  ReserveAllocator(PoolInfo limits) {
    this.limits = limits;
  }

  void resize(PoolInfo limits) {
    this.limits = limits;
  }

  /** Returns whether the pool's limits leave room for a reserve. */
  boolean canReserve() {
    return reserveSize(limits, 0) > 0;
  }

  /** Returns whether the reserve has no waiting calls, no connections and no pending borrows. */
  boolean isEmpty() {
    return requests.isEmpty() && idle.isEmpty() && inUse.isEmpty() && pendingBorrows == 0;
  }

  /** Ends the refill pause that follows a failed borrow. */
  void refillNow() {
    nextRefill = System.nanoTime();
  }

  void request(ConnectionPurpose purpose, CompletableFuture<Connection> served) {
    refillNow();
    requests.add(new Request(purpose, ++lastRequest, served));
  }

  /** Removes a request, and returns false if it has already been served or failed. */
  boolean withdraw(CompletableFuture<Connection> served) {
    return requests.removeIf(request -> request.served() == served);
  }

  long lastRequest() {
    return lastRequest;
  }

  /**
   * Marks a connection as idle again. Returns false if the connection does not belong to the
   * reserve.
   */
  boolean release(Connection connection) {
    BorrowedConnection borrowed = inUse.remove(connection);
    if (borrowed == null) {
      return false;
    }
    count(borrowed, -1);
    idle.push(borrowed);
    return true;
  }

  /** Adds a connection that was just borrowed from the pool. */
  void borrowSucceeded(BorrowedConnection borrowed) {
    pendingBorrows--;
    refillNow();
    idle.push(borrowed);
  }

  /**
   * Records a failed borrow, and fails the calls that were already waiting when the borrow began.
   *
   * @param last the sequence number of the newest request when the borrow began
   * @return whether this method failed any call
   */
  boolean borrowFailed(long last, Throwable refusal) {
    pendingBorrows--;
    nextRefill = System.nanoTime() + RENEWAL_NANOS;
    try {
      return fail(last, refusal);
    } catch (OutOfMemoryError e) {
      return false; // the calls wait for the next borrow
    }
  }

  /**
   * Fails each waiting request whose sequence number is at most {@code last}. Returns whether any
   * request was failed.
   */
  boolean fail(long last, Throwable failure) {
    return requests.removeIf(
        request -> request.number() <= last && request.served().completeExceptionally(failure));
  }

  /** Moves all idle connections to {@code toReturn}. */
  void drain(List<BorrowedConnection> toReturn) {
    toReturn.addAll(idle);
    idle.clear();
  }

  /**
   * Moves surplus connections to {@code toReturn}, and lends idle connections to waiting calls.
   *
   * @return the number of connections to borrow; see {@link #planBorrows}
   */
  int rebalance(List<BorrowedConnection> toReturn) {
    removeSurplus(toReturn);
    boolean isRenewalDue = idle.stream().anyMatch(borrowed -> borrowed.isOlderThan(RENEWAL_NANOS));
    lend();
    return planBorrows(isRenewalDue);
  }

  /**
   * Returns the number of connections to borrow, and counts them as pending. The caller must report
   * each result with {@link #borrowSucceeded} or {@link #borrowFailed}.
   *
   * @param isRenewalDue whether a reserved connection is due for replacement
   */
  int planBorrows(boolean isRenewalDue) {
    int refill =
        System.nanoTime() - nextRefill < 0
            ? 0
            : Math.max(reserveSize() - held(), isRenewalDue ? 1 : 0);
    int wanted =
        Math.min(Math.max(requests.size(), refill), limits.size() - held() - reportConnections);
    int missing = Math.max(0, wanted - pendingBorrows);
    pendingBorrows += missing;
    return missing;
  }

  private void removeSurplus(List<BorrowedConnection> toReturn) {
    for (Iterator<BorrowedConnection> oldest = idle.descendingIterator(); oldest.hasNext(); ) {
      BorrowedConnection borrowed = oldest.next();
      boolean isReturnable =
          borrowed.isOlderThan(EXTRA_HOLD_NANOS) || (!borrowed.wasUsed && requests.isEmpty());
      if ((isReturnable && hasSurplus()) || BorrowedConnection.isClosed(borrowed.connection)) {
        toReturn.add(borrowed);
        oldest.remove();
      }
    }
  }

  private void lend() {
    for (Request next = nextToServe(); next != null; next = nextToServe()) {
      requests.remove(next);
      BorrowedConnection borrowed = idle.pop();
      borrowed.purpose = next.purpose();
      borrowed.wasUsed = true;
      count(borrowed, 1);
      inUse.put(borrowed.connection, borrowed);
      if (!next.served().complete(borrowed.connection)) {
        release(borrowed.connection); // the caller has withdrawn its request
      }
    }
  }

  private @Nullable Request nextToServe() {
    if (idle.isEmpty()) {
      return null;
    }
    Request command = null;
    Request query = null;
    for (Request each : requests) {
      if (each.purpose() == ConnectionPurpose.COMMAND) {
        command = command == null ? each : command;
      } else if (query == null && canLend(each.purpose())) {
        query = each;
      }
    }
    if (query == null || (command != null && overtakes++ < MAX_OVERTAKES)) {
      return command;
    }
    overtakes = 0;
    return query;
  }

  private void count(BorrowedConnection borrowed, int change) {
    switch (borrowed.purpose) {
      case COMMAND -> {}
      case QUERY -> queryConnections += change;
      case REPORT -> reportConnections += change;
    }
  }

  /**
   * Returns the number of connections that the reserve holds, whether idle or in use. Excludes
   * connections that are running reporting queries.
   */
  private int held() {
    return idle.size() + inUse.size() - reportConnections;
  }

  /** Returns the number of connections that the reserve should keep. */
  private int reserveSize() {
    return reserveSize(limits, reportConnections);
  }

  static int reserveSize(PoolInfo limits, int reports) {
    return limits.mayBeEmpty()
        ? 0
        : Math.max(0, Math.min(MAX_RESERVED, (limits.size() - reports) / 2));
  }

  /**
   * Returns whether the reserve can do without one connection. It prefers to be complete without
   * the connections of running queries. A waiting query would take the spare connection at once,
   * though, so that the application would never get one.
   */
  private boolean hasSurplus() {
    int spare = held() - queryConnections - reserveSize();
    if (queryConnections == 0) {
      // The last spare connection is the one that a waiting report can get.
      return spare > (isWaiting(ConnectionPurpose.REPORT) ? 1 : 0);
    }
    return spare > 0 || (spare == 0 && isWaiting(ConnectionPurpose.QUERY));
  }

  private boolean isWaiting(ConnectionPurpose purpose) {
    return requests.stream().anyMatch(each -> each.purpose() == purpose);
  }

  /**
   * Returns whether a connection would remain for commands, and the whole reserve beside a report.
   */
  private boolean canLend(ConnectionPurpose purpose) {
    return held() - queryConnections >= reserveSize()
        && (purpose != ConnectionPurpose.REPORT
            || held() > reserveSize(limits, reportConnections + 1));
  }
}
