package io.orderingengine.jdbi.transaction;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.database.Database;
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
 * The commit markers of one store, one for each concurrent commit. Thread-safe.
 *
 * <p>Writes and COMMIT are sent together, so most errors do not tell whether the commit took
 * effect, and the statements may even still be on their way to the server. But each commit also
 * moves its marker from {@code n-1} to {@code n}, guarded like any other update. After an error,
 * the store updates that row, which waits for the old transaction to end. If the number is {@code
 * n}, the commit took effect. Otherwise the store moves the row past {@code n}, so that the old
 * statements fail at their guard if they still arrive.
 *
 * <p>A marker also tells which version of the tables its process knows. An upgrade that a version
 * must not survive deletes its markers, and refuses new ones: then its commits fail at their guard.
 * The first release of version 6 writes 5, so a script can only stop versions 5 and 6 together.
 */
final class CommitMarkers {
  /**
   * A row of the table. Each commit that uses it increments its number, so that the row shows
   * whether the commit took effect if the response is lost. Used by one commit at a time.
   */
  static final class CommitMarker {
    private static final int MAX_FAILED_GUARDS = 3;
    private static final long IDLE = Duration.ofDays(1).toNanos();

    final long id;

    /** The current number of the row. */
    private long number;

    private int failedGuards;
    private long lastUsed = System.nanoTime();

    CommitMarker(long id) {
      this.id = id;
    }

    /** Returns the number that the current commit writes. */
    long next() {
      return number + 1;
    }

    /**
     * Updates the number to that of the row.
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

    /** Counts a failed guard. It may be the marker's own, if its row is gone. */
    void countFailedGuard() {
      failedGuards++;
    }

    /** Returns whether the row may be gone: rows that have not been used for long are deleted. */
    boolean isDoubtful() {
      return failedGuards >= MAX_FAILED_GUARDS || System.nanoTime() - lastUsed > IDLE;
    }
  }

  private static final int AT_ONCE = 8;
  private static final Duration FORGOTTEN = Duration.ofDays(7);
  private static final long LONGEST_PAUSE = Duration.ofMillis(200).toNanos();

  private static final List<SqlColumn<CommitMarker>> ROW =
      List.of(
          new SqlColumn<>("id", SqlType.BIGINT, marker -> marker.id),
          new SqlColumn<>("transaction_number", SqlType.BIGINT, marker -> 0L),
          new SqlColumn<>("used_at", SqlType.TIME, marker -> Instant.now()),
          new SqlColumn<>("version", SqlType.BIGINT, marker -> (long) StoreTables.VERSION));

  private static final List<SqlColumn<CommitMarker>> MOVE =
      List.of(
          new SqlColumn<>("id", SqlType.BIGINT, marker -> marker.id),
          new SqlColumn<>("number", SqlType.BIGINT, CommitMarker::next),
          new SqlColumn<>("at", SqlType.TIME, marker -> Instant.now()));

  private final Queue<CommitMarker> free = new ConcurrentLinkedQueue<>();
  private final Sessions sessions;
  private final IdTable ids;
  private final Database database;
  private final Duration patience;
  private final String table;
  private final String insert;
  private final String move;

  CommitMarkers(Sessions sessions, IdTable ids, StoreTables tables, Timeouts timeouts) {
    this.sessions = sessions;
    this.ids = ids;
    database = tables.database();
    patience = timeouts.outcome();
    table = tables.name("commit_marker");
    insert = database.insert(table, ROW);
    move =
        database.update(
            table,
            MOVE,
            "transaction_number = d.number, used_at = d.at",
            "t.transaction_number = d.number - 1");
  }

  /** Returns a marker that no other commit is using. */
  CommitMarker take() {
    CommitMarker marker = free.poll();
    while (marker != null && marker.isDoubtful()) {
      marker = free.poll();
    }
    return marker == null ? register() : marker;
  }

  private CommitMarker register() {
    long first = ids.nextBlock();
    List<CommitMarker> fresh =
        LongStream.range(first, first + AT_ONCE).mapToObj(CommitMarker::new).toList();
    List<SqlStatement> statements = new ArrayList<>(deletes(forgotten()));
    statements.add(new SqlStatement.Insert<>(insert, ROW, fresh));
    sessions.commit(statements);
    free.addAll(fresh);
    return take();
  }

  /** Returns the old markers of engines that no longer run. */
  private List<Long> forgotten() {
    Object old = database.argument(Instant.now().minus(FORGOTTEN));
    return sessions.with(
        handle ->
            handle
                .createQuery("SELECT id FROM " + table + " WHERE used_at < ? ORDER BY id")
                .bind(0, (position, statement, context) -> statement.setObject(position, old))
                .mapTo(Long.class)
                .list());
  }

  /**
   * Deletes the markers one by one by id: a search would wait for the markers of commits in
   * progress.
   */
  private List<Simple> deletes(Collection<Long> markers) {
    return markers.stream()
        .map(id -> new Simple("DELETE FROM " + table + " WHERE id = " + id))
        .toList();
  }

  void giveBack(CommitMarker marker) {
    free.add(marker);
  }

  /** Returns the update of the marker, which belongs to each commit. */
  SqlStatement move(CommitMarker marker) {
    return new SqlStatement.Update<>(move, MOVE, List.of(marker));
  }

  /**
   * Finds out whether the current commit took effect, and prevents it from doing so later if not.
   *
   * @throws OutcomeUnknownException if the database does not tell in time
   */
  boolean isCommittedAfter(CommitMarker marker, SQLException lost) {
    long end = System.nanoTime() + patience.toNanos();
    boolean interrupted = false;
    try {
      for (; ; ) {
        interrupted |= Thread.interrupted();
        try {
          return settle(marker);
        } catch (StoreException e) {
          if (System.nanoTime() - end >= 0) {
            lost.addSuppressed(e);
            throw new OutcomeUnknownException(
                "the connection was lost during a commit, and for "
                    + patience
                    + " the database could not be asked whether it took effect: retry the command"
                    + " only with the same idempotency key",
                lost);
          }
        }
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(LONGEST_PAUSE));
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private boolean settle(CommitMarker marker) {
    long committed = marker.next();
    var found = new AtomicLong(Long.MIN_VALUE);
    sessions.commit(
        List.of(
            new Simple(
                "UPDATE %s SET transaction_number = %s WHERE id = %s AND transaction_number < %s"
                    .formatted(table, committed + 1, marker.id, committed)),
            Select.of(
                "SELECT transaction_number FROM " + table + " WHERE id = " + marker.id,
                results -> found.set(results.getLong(1)))));
    if (found.get() == Long.MIN_VALUE) {
      throw new StoreException("row " + marker.id + " of " + table + " was deleted");
    }
    return marker.moveTo(found.get());
  }
}
