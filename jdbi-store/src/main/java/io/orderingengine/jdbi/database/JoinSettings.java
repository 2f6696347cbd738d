package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How a step of a command runs in a transaction of the host.
 *
 * @param reads may take a round trip, unless the database has locking reads
 * @param before returns the statements that set the timeouts, after the savepoint
 * @param after restores them, before the savepoint is released
 * @param afterUndo restores them after a rollback
 * @param slices null if a step should wait for a lock without interruption
 */
public record JoinSettings(
    Supplier<Reads> reads,
    Function<Timeouts, List<Simple>> before,
    List<Simple> after,
    List<Simple> afterUndo,
    @Nullable WaitSlices slices) {
  /** Which rows the transaction's reads see. */
  public enum Reads {
    LATEST,
    /** Those of a snapshot. A row that has changed since cannot be updated. */
    SNAPSHOT,
    /** Those of a snapshot, but locking reads and updates see the latest. */
    SNAPSHOT_UNLESS_LOCKING;

    /** Returns the usual meaning of an isolation level of {@link Connection}. */
    static Reads at(int isolation) {
      return switch (isolation) {
        case Connection.TRANSACTION_READ_UNCOMMITTED ->
            throw new IllegalStateException(
                "the open transaction is at READ UNCOMMITTED, where a command could see changes that are"
                    + " never committed: use READ COMMITTED or a higher level");
        case Connection.TRANSACTION_READ_COMMITTED -> LATEST;
        default -> SNAPSHOT;
      };
    }
  }

  /**
   * Divides the wait for a lock. After each slice, the step is rolled back and sent again, which
   * frees the rows that it had locked for those who wait for them.
   *
   * @param deadlockCheck null if the database detects a deadlock within a slice
   */
  public record WaitSlices(Duration length, @Nullable DeadlockCheck deadlockCheck) {}

  /**
   * Lets the database detect a deadlock that ordinary slices are too short for.
   *
   * @param blocksOthers a query for whether other transactions wait for this one
   * @param slice the length of the next slice if they do
   */
  public record DeadlockCheck(String blocksOthers, Duration slice) {}
}
