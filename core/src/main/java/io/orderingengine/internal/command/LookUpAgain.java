package io.orderingengine.internal.command;

import io.orderingengine.spi.RowKeys;

/** Repeats a lookup on the latest rows, after it has found nothing in a transaction's snapshot. */
public record LookUpAgain<T>(String kind, Lookup<T> lookup) implements Command<T> {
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
    return new Decision.More<>(lookup);
  }
}
