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
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Table;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The pool of a store's commit markers. A commit marker is a row that shows whether a commit took
 * effect after its response was lost. Each concurrent commit uses its own marker. Thread-safe.
 *
 * <p>The writes and the COMMIT are sent together, so most errors leave the outcome unknown; the
 * statements may even still be in transit. A driver or a proxy may also send them twice, and return
 * only the error of the second copy. Each commit therefore first raises its marker row to a number
 * {@code n} that no other commit uses, and fails unless the row is below {@code n}. At most one
 * copy can commit, and it has done so if the row holds {@code n}.
 *
 * <p>No error is trusted without the row:
 *
 * <ul>
 *   <li>After a failed guard or constraint, the rollback reads the row in its own round trip.
 *   <li>After a lock wait, a locking read also waits for a copy that is still running.
 *   <li>After any other error, or if these reads fail, the store raises the row past {@code n}
 *       unless it holds {@code n}, so that the statements fail if they arrive late. It writes the
 *       row in either case, because only a commit that writes waits for synchronous standbys.
 * </ul>
 *
 * <p>A marker also records the schema version of its process. To stop processes of an incompatible
 * version, an upgrade deletes their markers and rejects new ones, so that their commits fail.
 */
final class CommitMarkers {
  /** A row of the {@code commit_marker} table. A marker is used by one commit at a time. */
  static final class CommitMarker {
    private static final long IDLE = Duration.ofDays(1).toNanos();

    final long id;

    /**
     * The number of the current commit. It starts at random, because two stores can receive the
     * same marker id after a failover. The next higher number is kept for stopping this commit.
     */
    private long number = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2);

    private boolean isLost;
    private long lastWritten = System.nanoTime();

    CommitMarker(long id) {
      this.id = id;
    }

    /** Records that the current commit took effect. */
    void committed() {
      lastWritten = System.nanoTime();
    }

    /**
     * Returns whether the row shows that the current commit took effect.
     *
     * @param found the row's number, or null if the row was deleted
     */
    boolean isCommitted(@Nullable Long found) {
      isLost = found == null || found > number + 1;
      return found != null && found == number;
    }

    /**
     * Returns whether the row is gone or taken, or has been idle for so long that it may be purged.
     */
    private boolean isUnusable() {
      return isLost || System.nanoTime() - lastWritten > IDLE;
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

  private record Increment(CommitMarker marker, long unusedSettingId) {}

  private static final List<SqlColumn<Increment>> INCREMENT =
      List.of(
          new SqlColumn<>("id", SqlType.BIGINT, each -> each.marker.id),
          new SqlColumn<>("number", SqlType.BIGINT, each -> each.marker.number),
          new SqlColumn<>("at", SqlType.TIME, each -> Instant.now()),
          new SqlColumn<>("unused", SqlType.BIGINT, Increment::unusedSettingId));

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
            "t.transaction_number < d.number AND NOT EXISTS (SELECT 1 FROM %s AS s WHERE s.id = d.unused)"
                .formatted(tables.name(Table.SETTINGS.name())));
  }

  /** Returns a marker that no other commit is using, with a new number. */
  CommitMarker acquire() {
    CommitMarker marker = free.poll();
    while (marker != null && marker.isUnusable()) {
      marker = free.poll();
    }
    if (marker == null) {
      return register();
    }
    marker.number += 2;
    return marker;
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
   * Returns the statement that raises the marker's row to its number. Every commit includes this
   * statement, so it also checks {@link Changes#unusedSettingId}; no setting has the id 0.
   */
  SqlStatement increment(CommitMarker marker, Changes changes) {
    var item = new Increment(marker, changes.unusedSettingId().orElse(0));
    return new SqlStatement.Update<>(increment, INCREMENT, List.of(item));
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

  /** Returns a query for the number in the marker's row. */
  String selectNumber(CommitMarker marker) {
    return "SELECT transaction_number FROM " + table + " WHERE id = " + marker.id;
  }

  /** Returns whether the current commit took effect, once no copy of it holds the marker's row. */
  boolean isCommittedWhenUnlocked(CommitMarker marker, StoreSession session) throws SQLException {
    AtomicReference<@Nullable Long> found = new AtomicReference<>();
    session.tryLocks(
        List.of(
            Select.of(
                selectNumber(marker) + syntax.shareLockClause(),
                row -> found.set(row.getLong(1)))));
    return marker.isCommitted(found.get());
  }

  private boolean resolveOutcome(CommitMarker marker) {
    AtomicReference<@Nullable Long> found = new AtomicReference<>();
    sessions.commit(
        List.of(
            new Simple(
                ("UPDATE %s SET transaction_number = CASE WHEN transaction_number < %s THEN %s"
                        + " ELSE transaction_number END WHERE id = %s")
                    .formatted(table, marker.number, marker.number + 1, marker.id)),
            Select.of(selectNumber(marker), row -> found.set(row.getLong(1)))));
    if (found.get() == null) {
      throw new StoreException("row " + marker.id + " of " + table + " was deleted");
    }
    return marker.isCommitted(found.get());
  }
}
