package io.orderingengine.internal.rows;

import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import org.jspecify.annotations.Nullable;

/** Rows that this process has seen. They may be stale or deleted, so they serve only as hints. */
public interface CachedRows {
  <R extends Row> @Nullable R find(Table<R> table, long id);

  CouponProductRows.@Nullable Listed productsOf(long couponId);
}
