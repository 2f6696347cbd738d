package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import org.jspecify.annotations.Nullable;

/** Rows that this process has seen. They may be stale or deleted, so they serve only as hints. */
public interface CachedRows {
  <R extends Row> @Nullable R find(Table<R> table, long id);

  /** Returns the cached result about the row with this id, or null. */
  <R extends Result> @Nullable R result(Class<R> type, long id);

  /** A query's result that is cached like a row. Its command must verify the cached copy. */
  interface Result {
    /** Returns the id of the row that this result is about. */
    long subjectId();

    /** Returns the copy to keep. */
    Result cached();
  }
}
