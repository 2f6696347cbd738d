package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.ReadBackCommand;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Uses an option's available units to cover its stock shortage. It is the second step of a stock
 * count, or a withdrawal of incoming units, that has raced with a cancellation.
 *
 * @param result reads the result for the option's id. In an application's transaction, it locks the
 *     rows that it reads
 */
record CoverShortage<T>(
    ProductOptionId id,
    @Nullable String reason,
    BiFunction<Long, StoreQueries, ? extends @Nullable T> result)
    implements ReadBackCommand<T> {
  @Override
  public String kind() {
    return RecordStockCount.KIND;
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder().row(Table.PRODUCT_OPTIONS, id.value()).build();
  }

  @Override
  public boolean needsFreshRows() {
    return true;
  }

  @Override
  public Decision<T> decide(DecisionContext context) {
    RecordStockCount.correct(0, reason, new StockEditor(id.value(), context));
    return Decision.acceptAndRead(context, this, id.value());
  }

  @Override
  public T read(StoreQueries queries, long resultId, Instant now) {
    return requireVisible(result.apply(resultId, queries));
  }
}
