package io.orderingengine.internal.command;

import io.orderingengine.catalog.SkuNotFound;
import io.orderingengine.internal.rows.DecisionContext;
import io.orderingengine.spi.RowKeys;

/**
 * Rejects a line of a file. Unlike a {@link NotFoundCommand}, it causes no second, locking lookup
 * in the application's transaction.
 */
public record UnknownSku<T>(String kind, String sku) implements Command<T> {
  @Override
  public RowKeys keys() {
    return RowKeys.builder().build();
  }

  @Override
  public Decision<T> decide(DecisionContext context) {
    return Decision.reject(new SkuNotFound(sku));
  }
}
