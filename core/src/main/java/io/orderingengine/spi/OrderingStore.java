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
 * The storage backend of an engine. A store decides no commands: it reads the requested rows,
 * writes the given changes, and filters and sums rows as {@link StoreQueries} specifies.
 * Implementations must be thread-safe. To test an implementation, use the contract suite in the
 * test-jar of {@code ordering-engine-core}.
 */
public interface OrderingStore extends AutoCloseable {
  /** The maximum number of ids that can be reserved at once. */
  int MAX_IDS = 10_000;

  /**
   * Reads committed rows. The rows are not locked unless the application's transaction requires
   * locks. The store should read all rows from one snapshot. Otherwise a call that meets a
   * concurrent commit can get a rejection that fits neither the state before nor the state after
   * it. Such a store must read idempotency keys last, or a retried command could see the stock
   * change from its first attempt, but not the idempotency key that was committed with that change.
   *
   * @throws StoreUnavailableException if no connection is available, or the connection was lost
   */
  Rows read(RowKeys keys);

  /**
   * Writes the changes atomically. The changes are durable when the method returns. The store
   * checks the {@linkplain io.orderingengine.spi guard} of each update. A store never retries a
   * commit; the engine reads the rows again and re-evaluates the command.
   *
   * @throws StoreGuardException if a guard fails or a unique key already exists
   * @throws StoreConflictException if the commit conflicts with another transaction
   * @throws StoreUnavailableException if no connection is available, or the connection was lost
   *     before the commit
   * @throws StoreTimeoutException if another transaction locked a row for too long
   * @throws OutcomeUnknownException if it is unknown whether the commit took effect
   */
  void commit(Changes changes);

  /**
   * Returns the keys of the requested rows that are locked by other transactions. Does not wait for
   * locks. The engine calls this method after a {@link StoreTimeoutException}. The default
   * implementation returns no keys.
   *
   * @return a subset of the rows that {@code keys} requests by id
   */
  default RowKeys held(RowKeys keys) {
    return RowKeys.builder().build();
  }

  /**
   * Waits in the database's queue for the locks of {@code rows}, and runs {@code calls} while
   * holding them. The engine calls this method for rows that stay {@linkplain #held locked},
   * because a row for which transactions queue is never free.
   *
   * <p>Within {@code calls}, {@link #held} also locks the rows that it finds free, and the first
   * {@link #commit} writes under all these locks and releases them. The locks only prevent
   * starvation, so the store must still check every guard, and may release the locks early.
   *
   * @return false if the store cannot wait, and has not run the calls; this is the default
   * @throws StoreTimeoutException if the rows are still locked after about {@code timeout}
   */
  default boolean whileLocking(RowKeys rows, Duration timeout, Runnable calls) {
    return false;
  }

  /**
   * Returns whether this store can only read at present, as on a replica. The engine then starts no
   * maintenance by itself. The default implementation returns false.
   */
  default boolean isReadOnly() {
    return false;
  }

  /** Returns the queries for pages, single rows and whole tables. */
  StoreQueries queries();

  /**
   * Runs several queries on one consistent snapshot. The audit uses this method, and so does the
   * report of balances without {@link StoreQueries#balanceSums}.
   */
  <R> R atOneMoment(Function<StoreQueries, R> reads);

  /**
   * Reserves a block of consecutive ids. No other call, in any process, may receive the same ids.
   * The reservation must not block other callers.
   *
   * @param count the number of ids, 1 to {@link #MAX_IDS}
   * @return the first id of the block, which is positive
   */
  long reserveIds(int count);

  /**
   * Reserves all ids up to {@code last} for imported rows, so that {@link #reserveIds} never
   * returns them. One call covers all tables, even if their imported rows share ids. Call this
   * method only if the store contains nothing but imported rows.
   *
   * <p>The default implementation calls {@link #reserveIds} in a loop, at most 10,000 times, and so
   * skips at most 100 million ids.
   *
   * @throws UnsupportedOperationException if the store cannot skip that many ids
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

  /**
   * Returns the store's group commit settings, which the application can override. The default
   * implementation disables group commit.
   */
  default Grouping grouping() {
    return Grouping.none();
  }

  /**
   * Returns a view of this store that joins the application's transaction on the calling thread, or
   * null if no transaction is open. The engine runs joined commands on the calling thread, without
   * group commit. The default implementation returns null.
   */
  default @Nullable OrderingStore joined() {
    return null;
  }

  /**
   * Returns locking reads, which let a {@linkplain #joined joined} store see rows that are newer
   * than the transaction's snapshot. Returns null if ordinary reads already see the latest rows, or
   * if the database cannot read rows newer than the snapshot. In the second case, the store must
   * report a failed guard as a {@link HostTransactionLostException}. The default implementation
   * returns null.
   */
  default @Nullable LockingReads lockingReads() {
    return null;
  }

  /**
   * Runs {@code calls} on a {@linkplain #joined joined} store, and limits the total time spent
   * waiting for locks to approximately {@code timeout}. If the time runs out, the store throws a
   * {@link StoreTimeoutException}, and the engine does not retry. The default implementation
   * ignores the timeout.
   */
  default <R extends @Nullable Object> R waitingAtMost(Duration timeout, Supplier<R> calls) {
    return calls.get();
  }

  /**
   * Runs {@code calls} for a command that has {@code timeout} left. A store with few connections
   * should serve the {@linkplain #queries queries} that they make on this thread before other
   * queries, and let them fail soon after the timeout. The default implementation only runs the
   * calls.
   */
  default <R extends @Nullable Object> R asCommand(Duration timeout, Supplier<R> calls) {
    return calls.get();
  }

  /**
   * Verifies that an idempotency key is unused. The engine calls this method after a read did not
   * find the key, because a joined transaction with a stale snapshot can miss a key. Without this
   * check, the engine could reject a retried command although the first attempt succeeded. The
   * default implementation does nothing.
   *
   * @throws HostTransactionLostException if the key has been used
   */
  default void requireUnused(UniqueKey<CommandKeyRow> key) {}

  /**
   * Prevents the application from committing the transaction of a {@linkplain #joined joined}
   * store. The engine calls this method before it throws {@code lost}, because the database may
   * have seen no error, for example if the engine has detected a stale snapshot. It may be called
   * more than once for a transaction. It may throw a copy of {@code lost} with another cause. The
   * default implementation does nothing.
   *
   * @param lost receives any failure of this method as a suppressed exception
   */
  default void abort(HostTransactionLostException lost) {}

  /**
   * Waits until the rows that earlier reads have returned are as durable as a successful {@link
   * #commit}. The engine calls this method before it reports an earlier call's result, because a
   * database may show a commit that its replicas lack. A {@linkplain #joined joined} store may
   * instead make the application's commit wait. The default implementation does nothing.
   *
   * @throws OutcomeUnknownException if the wait fails or times out
   */
  default void awaitDurability() {}

  /**
   * Returns whether the rows are lost when the process or the database ends, by default false. A
   * payment provider's integration refuses to take real money for such a store.
   */
  default boolean isInMemory() {
    return false;
  }

  /**
   * Returns whether the application relies on this store to {@linkplain #joined join} its
   * transactions, by default false. The Spring Boot starter refuses to start if such a store does
   * not join them.
   */
  default boolean mustJoin() {
    return false;
  }

  /**
   * Throws an {@link IllegalStateException} if the calling thread has a transaction that this store
   * should {@linkplain #joined join}, but does not. The engine calls this method on the caller's
   * thread before each command, but not before a query. The default implementation does nothing.
   */
  default void checkCallersTransaction() {}

  /** Releases the resources that the store itself has opened. */
  @Override
  void close();
}
