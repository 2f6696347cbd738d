package io.orderingengine.jdbi.transaction;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.rows.QueryRunner;
import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.LockingReads;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.UniqueKey;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands and queries, either in the engine's own transactions or in the host's. Thread-safe.
 */
public interface Transactions extends QueryRunner {
  Rows read(RowKeys keys);

  void commit(Changes changes);

  /** Checks that an idempotency key has not been used, after a read did not find it. */
  void requireUnused(UniqueKey<CommandKeyRow> key);

  /** Returns the reads that see past the snapshot of the host's transaction, or null. */
  default @Nullable LockingReads lockingReads() {
    return null;
  }

  /** Runs calls that may wait for locks in the host's transaction for this long. */
  default <R extends @Nullable Object> R waitingAtMost(Duration timeout, Supplier<R> calls) {
    return calls.get();
  }

  /** Prevents the host from committing its transaction. */
  default void abort(HostTransactionLostException lost) {}

  /** Returns the rows that other transactions have locked. */
  RowKeys held(RowKeys keys);

  /** Runs several queries that all see the same snapshot. */
  <R> R atOneMoment(Function<QueryRunner, R> reads);

  /** Runs statements whose changes do not have to be durable. */
  void run(List<SqlStatement> statements);
}
