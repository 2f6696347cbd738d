package io.orderingengine.spi;

import org.jspecify.annotations.Nullable;

/**
 * The result of reading a {@link RowKeys}. Looking up a row that was not requested throws an {@link
 * IllegalStateException}.
 */
public interface Rows {
  /** Returns the row with this id, or null if there is none. */
  <R extends Row> @Nullable R find(Table<R> table, long id);

  /** Returns the row with this unique key, or null if there is none. */
  <R> @Nullable R find(UniqueKey<R> key);
}
