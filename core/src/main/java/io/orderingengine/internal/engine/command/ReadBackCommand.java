package io.orderingengine.internal.engine.command;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A command whose result can be read back from the store after the commit. */
public interface ReadBackCommand<T> extends Command<T> {
  /** Reads the current state of the result that has the given {@link Decision#resultId}. */
  T read(StoreQueries queries, long resultId, Instant now);

  /**
   * Reads the results of several commands of this class, by their ids. A command of bulk jobs
   * overrides this method, so that it needs no query for each result.
   */
  default Map<Long, T> readAll(StoreQueries queries, RowIds resultIds, Instant now) {
    return LongStream.of(resultIds.toArray())
        .boxed()
        .collect(Collectors.toMap(id -> id, id -> read(queries, id, now)));
  }

  /**
   * Returns {@code row}, or throws if the row is null because the transaction's snapshot is too
   * old. This can happen on H2, in an application's transaction above READ COMMITTED. H2 takes a
   * separate snapshot of each table, so an idempotency key can be visible while the command's
   * result is not.
   */
  default <R> R requireVisible(@Nullable R row) {
    if (row == null) {
      throw new HostTransactionLostException(
          new StoreConflictException(
              "the snapshot is too old to read the result for this idempotency key"));
    }
    return row;
  }
}
