package io.orderingengine.spi;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the rows of an engine. A store has no business rules: it reads the rows it is asked for
 * and writes the changes it is given. Thread-safe. To test an implementation, use the contract
 * suite in the test-jar of core.
 */
public interface OrderingStore extends AutoCloseable {
  /** The maximum number of ids that can be reserved at once. */
  int MAX_IDS = 10_000;

  /**
   * Reads committed rows, without locking them unless a transaction of the application requires it.
   * All rows come from one snapshot, or idempotency keys are read last: a retry that sees the stock
   * that its first attempt took must also see the key of that attempt.
   *
   * @throws StoreUnavailableException if there is no connection, or it was lost
   */
  Rows read(RowKeys keys);

  /**
   * Writes all changes or none. They are durable when the method returns. Each update is guarded
   * against changes since its row was read. The store never repeats a commit; core reads and
   * decides again.
   *
   * @throws StoreGuardException if a guard does not hold or a unique key is taken
   * @throws StoreConflictException if it conflicts with another transaction
   * @throws StoreUnavailableException if there is no connection, or it was lost before the commit
   * @throws StoreTimeoutException if another transaction locked a row for too long
   * @throws OutcomeUnknownException if it is unknown whether the commit took effect
   */
  void commit(Changes changes);

  /**
   * Returns which of these rows are locked by other transactions, without waiting for a lock. The
   * engine calls this after a {@link StoreTimeoutException}.
   *
   * @return a subset of the rows named by id
   */
  default RowKeys held(RowKeys keys) {
    return RowKeys.builder().build();
  }

  /** Queries for pages, single rows and whole tables. */
  StoreQueries queries();

  /** Runs several queries on one snapshot, as an audit needs. */
  <R> R atOneMoment(Function<StoreQueries, R> reads);

  /**
   * Reserves consecutive ids, which no other call in any process will get. The reservation must not
   * block other callers.
   *
   * @param count the number of ids, 1 to {@link #MAX_IDS}
   * @return the first of them, above zero
   */
  long reserveIds(int count);

  /**
   * Leaves the ids up to this one to rows that are copied from elsewhere: {@link #reserveIds} never
   * returns them. Rows of different tables can then have the same of these ids. Only for a store
   * without other rows.
   *
   * @throws UnsupportedOperationException if that would take too many reservations, as it may with
   *     the method that a store inherits
   */
  default void reserveIdsUpTo(long last) {
    long reserved = 0;
    for (int i = 0; i < MAX_IDS && reserved < last; i++) {
      reserved = reserveIds(MAX_IDS) + MAX_IDS - 1;
    }
    if (reserved < last) {
      throw new UnsupportedOperationException(
          getClass().getName() + " cannot skip the ids up to " + last + " in one step");
    }
  }

  /** How many commands should share a commit. The application can override it. */
  default Grouping grouping() {
    return Grouping.none();
  }

  /**
   * This store inside the transaction that the application has open on the calling thread, or null
   * if there is none. The engine runs joined commands on the calling thread and never groups them.
   */
  default @Nullable OrderingStore joined() {
    return null;
  }

  /**
   * Returns the locking reads of a {@linkplain #joined joined} store whose transaction reads from a
   * snapshot. Returns null if reads see the latest rows anyway, or if the database cannot show
   * them. In the latter case, a failed guard must be reported as a {@link
   * HostTransactionLostException}.
   */
  default @Nullable LockingReads lockingReads() {
    return null;
  }

  /**
   * Runs calls of a {@linkplain #joined joined} store, which together may wait for locked rows for
   * about this long. The engine does not retry a {@link StoreTimeoutException} of a joined store.
   */
  default <R extends @Nullable Object> R waitingAtMost(Duration timeout, Supplier<R> calls) {
    return calls.get();
  }

  /**
   * Checks that an idempotency key is really unused after a read did not find it. Only a joined
   * transaction with an old snapshot can miss a key; it must not reject a retry whose first attempt
   * has succeeded.
   *
   * @throws HostTransactionLostException if the key has been used
   */
  default void requireUnused(UniqueKey<CommandKeyRow> key) {}

  /** Releases the resources that the store itself has opened. */
  @Override
  void close();
}
