package io.orderingengine.internal.catalog;

import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.NotFoundCommand;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.value.Rejection;

/**
 * Rejects a line of a file. Unlike a {@link NotFoundCommand}, it causes no second, locking lookup
 * in the application's transaction.
 */
record RejectedLine<T>(String kind, Rejection reason) implements Command<T> {
  @Override
  public RowKeys keys() {
    return RowKeys.builder().build();
  }

  @Override
  public Decision<T> decide(DecisionContext context) {
    return Decision.reject(reason);
  }
}
