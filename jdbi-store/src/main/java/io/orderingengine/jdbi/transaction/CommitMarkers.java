package io.orderingengine.jdbi.transaction;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import io.orderingengine.jdbi.sql.SqlType;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/**
 * The pool of a store's commit markers. A commit marker is a row that shows whether a commit took
 * effect after its response was lost. Each concurrent commit uses its own marker. Thread-safe.
 *
 * <p>The writes and the COMMIT are sent together, so most errors leave the outcome unknown; the
 * statements may even still be in transit. Each commit therefore also updates its marker row from
 * {@code n-1} to {@code n}, and fails if the row does not hold {@code n-1}. After an error, the
 * store updates the marker row too. That update blocks until the failed transaction has ended. If
 * the row then holds {@code n}, the commit took effect. Otherwise the store advances the row past
 * {@code n}, so that the original statements fail if they arrive late.
 *
 * <p>A marker also records the schema version of its process. To stop processes of an incompatible
 * version, an upgrade deletes their markers and rejects new ones, so that their commits fail. A
 * script cannot stop version 5 without also stopping version 6, because the first release of
 * version 6 writes version 5 into its markers.
 */
final class CommitMarkers {
  /**
   * A row of the {@code commit_marker} table. Each commit increments the row's transaction number.
   * If the response to a commit is lost, that number shows whether the commit took effect. A marker
   * is used by one commit at a time.
   */
  static final class CommitMarker {
    private static final int MAX_FAILED_GUARDS = 3;
    private static final long IDLE = Duration.ofDays(1).toNanos();

    final long id;

    /** The row's last known {@code transaction_number}. */
    private long number;

    private int failedGuards;
    private long lastUsed = System.nanoTime();

    CommitMarker(long id) {
      this.id = id;
    }

    /** Returns the transaction number that the current commit writes to the marker's row. */
    long next() {
      return number + 1;
    }

    /**
     * Updates this marker to the transaction number that was read from its row.
     *
     * @return whether the current commit took effect
     */
    boolean moveTo(long found) {
      boolean committed = found == next();
      number = found;
      failedGuards = 0;
      lastUsed = System.nanoTime();
      return committed;
    }

    /**
     * Counts a commit that failed an optimistic check. Such a failure may mean that the marker row
     * was deleted.
     */
    void countFailedGuard() {
      failedGuards++;
    }

    /**
     * Returns whether the marker's row might have been deleted. Returns true if optimistic checks
     * keep failing, or if the marker has been idle long enough for its row to be purged.
     */
    boolean mayBeDeleted() {
      return failedGuards >= MAX_FAILED_GUARDS || System.nanoTime() - lastUsed > IDLE;
    }
  }

  private static final int BATCH_SIZE = 8;
  private static final Duration RETENTION = Duration.ofDays(7);
  private static final long MAX_BACKOFF_NANOS = Duration.ofMillis(200).toNanos();

  private static final List<SqlColumn<CommitMarker>> ROW =
      List.of(
          new SqlColumn<>("id", SqlType.BIGINT, marker -> marker.id),
          new SqlColumn<>("transaction_number", SqlType.BIGINT, marker -> 0L),
          new SqlColumn<>("used_at", SqlType.TIME, marker -> Instant.now()),
          new SqlColumn<>("version", SqlType.BIGINT, marker -> (long) StoreTables.VERSION));

  private static final List<SqlColumn<CommitMarker>> INCREMENT =
      List.of(
          new SqlColumn<>("id", SqlType.BIGINT, marker -> marker.id),
          new SqlColumn<>("number", SqlType.BIGINT, CommitMarker::next),
          new SqlColumn<>("at", SqlType.TIME, marker -> Instant.now()));

  private final Queue<CommitMarker> free = new ConcurrentLinkedQueue<>();
  private final StoreSessionFactory sessions;
  private final IdBlockAllocator ids;
  private final SqlSyntax syntax;
  private final Duration outcomeTimeout;
  private final String table;
  private final String insert;
  private final String increment;

  CommitMarkers(
      StoreSessionFactory sessions, IdBlockAllocator ids, StoreTables tables, Timeouts timeouts) {
    this.sessions = sessions;
    this.ids = ids;
    syntax = tables.syntax();
    outcomeTimeout = timeouts.outcome();
    table = tables.name("commit_marker");
    insert = syntax.insert(table, ROW);
    increment =
        syntax.update(
            table,
            INCREMENT,
            "transaction_number = d.number, used_at = d.at",
            "t.transaction_number = d.number - 1");
  }

  /** Returns a marker that no other commit is using. */
  CommitMarker acquire() {
    CommitMarker marker = free.poll();
    while (marker != null && marker.mayBeDeleted()) {
      marker = free.poll();
    }
    return marker == null ? register() : marker;
  }

  private CommitMarker register() {
    long first = ids.nextBlock();
    List<CommitMarker> fresh =
        LongStream.range(first, first + BATCH_SIZE).mapToObj(CommitMarker::new).toList();
    List<SqlStatement> statements = new ArrayList<>(deletes(expiredMarkerIds()));
    statements.add(new SqlStatement.Insert<>(insert, ROW, fresh));
    sessions.commit(statements);
    free.addAll(fresh);
    return acquire();
  }

  /**
   * Returns the ids of markers that have been unused for so long that their engines must have
   * stopped.
   */
  private List<Long> expiredMarkerIds() {
    Object old = syntax.toParameter(Instant.now().minus(RETENTION));
    return sessions.inAutoCommit(
        handle ->
            handle
                .createQuery("SELECT id FROM " + table + " WHERE used_at < ? ORDER BY id")
                .bind(0, (position, statement, context) -> statement.setObject(position, old))
                .mapTo(Long.class)
                .list());
  }

  /**
   * Returns one DELETE per marker id. A DELETE with a search condition would block on the markers
   * of commits in progress.
   */
  private List<Simple> deletes(Collection<Long> markers) {
    return markers.stream()
        .map(id -> new Simple("DELETE FROM " + table + " WHERE id = " + id))
        .toList();
  }

  void release(CommitMarker marker) {
    free.add(marker);
  }

  /**
   * Returns the statement that increments the marker's transaction number. Every commit includes
   * this statement.
   */
  SqlStatement increment(CommitMarker marker) {
    return new SqlStatement.Update<>(increment, INCREMENT, List.of(marker));
  }

  /**
   * Returns whether the current commit took effect. If it did not, ensures that it cannot take
   * effect later.
   *
   * @throws OutcomeUnknownException if the outcome cannot be determined within the outcome timeout
   */
  boolean isCommittedAfter(CommitMarker marker, SQLException lost) {
    long end = System.nanoTime() + outcomeTimeout.toNanos();
    boolean interrupted = false;
    try {
      for (; ; ) {
        interrupted |= Thread.interrupted();
        try {
          return resolveOutcome(marker);
        } catch (StoreException e) {
          if (System.nanoTime() - end >= 0) {
            lost.addSuppressed(e);
            throw new OutcomeUnknownException(
                "the connection was lost during a commit, and for "
                    + outcomeTimeout
                    + " the database could not be asked whether it took effect: retry the command"
                    + " only with the same idempotency key",
                lost);
          }
        }
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(MAX_BACKOFF_NANOS));
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns whether the current commit took effect, given that it has ended in this session. */
  boolean isCommitted(CommitMarker marker, StoreSession session) throws SQLException {
    var found = new AtomicLong();
    session.select(selectNumber(marker, found));
    return found.get() == marker.next();
  }

  private Select<?> selectNumber(CommitMarker marker, AtomicLong found) {
    return Select.of(
        "SELECT transaction_number FROM " + table + " WHERE id = " + marker.id,
        results -> found.set(results.getLong(1)));
  }

  private boolean resolveOutcome(CommitMarker marker) {
    long committed = marker.next();
    var found = new AtomicLong(Long.MIN_VALUE);
    sessions.commit(
        List.of(
            new Simple(
                "UPDATE %s SET transaction_number = %s WHERE id = %s AND transaction_number < %s"
                    .formatted(table, committed + 1, marker.id, committed)),
            selectNumber(marker, found)));
    if (found.get() == Long.MIN_VALUE) {
      throw new StoreException("row " + marker.id + " of " + table + " was deleted");
    }
    return marker.moveTo(found.get());
  }
}
