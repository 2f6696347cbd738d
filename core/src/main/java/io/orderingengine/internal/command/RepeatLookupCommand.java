package io.orderingengine.internal.command;

import io.orderingengine.internal.rows.DecisionContext;
import io.orderingengine.spi.RowKeys;

/**
 * Repeats a lookup on the latest committed rows. Used when the lookup found nothing in the snapshot
 * of the application's transaction.
 */
public record RepeatLookupCommand<T>(String kind, CommandLookup<T> lookup) implements Command<T> {
  @Override
  public RowKeys keys() {
    return RowKeys.builder().build();
  }

  @Override
  public boolean needsFreshRows() {
    return true;
  }

  @Override
  public Decision<T> decide(DecisionContext context) {
    return new Decision.NeedsRows<>(lookup);
  }
}
