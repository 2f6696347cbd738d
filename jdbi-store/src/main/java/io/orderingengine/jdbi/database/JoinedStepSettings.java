package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The database-specific settings for running one step of a command in the application's
 * transaction.
 *
 * @param reads returns what the transaction's reads see; may take a round trip, unless the database
 *     supports locking reads
 * @param before returns the statements that set the timeouts, run after the savepoint is created
 * @param after the statements that restore the timeouts, run before the savepoint is released
 * @param afterRollback the statements that restore the timeouts after a rollback
 * @param slices how to split a lock wait, or null to wait without interruption
 */
public record JoinedStepSettings(
    Supplier<ReadVisibility> reads,
    Function<Timeouts, List<Simple>> before,
    List<Simple> after,
    List<Simple> afterRollback,
    @Nullable LockWaitSlices slices) {
  /** The row versions that a transaction's reads see. */
  public enum ReadVisibility {
    LATEST,
    /** Reads see a snapshot. A row that has changed since the snapshot cannot be updated. */
    SNAPSHOT,
    /** Plain reads see a snapshot, but locking reads and updates see the latest committed rows. */
    SNAPSHOT_UNLESS_LOCKING;

    /** Returns the usual visibility for a JDBC isolation level. */
    static ReadVisibility at(int isolation) {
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
   * Splits a lock wait into short slices. After each slice, the step is rolled back and retried,
   * which releases its row locks to waiting transactions.
   *
   * @param deadlockCheck null if the database detects a deadlock within one slice
   */
  public record LockWaitSlices(Duration length, @Nullable DeadlockCheck deadlockCheck) {}

  /**
   * Lengthens a slice when a deadlock is possible, because normal slices end before the database's
   * deadlock detection runs.
   *
   * @param blocksOthers a query for whether other transactions are waiting for this transaction
   * @param slice the length of the next slice if the query returns true
   */
  public record DeadlockCheck(String blocksOthers, Duration slice) {}
}
