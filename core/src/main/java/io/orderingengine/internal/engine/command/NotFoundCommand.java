package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.value.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * A command that always rejects. A {@link CommandLookup} returns it when the requested row does not
 * exist.
 *
 * @param key the idempotency key of the call, or null
 */
public record NotFoundCommand<T>(
    String kind, Rejection reason, @Nullable UniqueKey<CommandKeyRow> key) implements Command<T> {
  @Override
  public RowKeys keys() {
    return RowKeys.builder().build();
  }

  @Override
  public Decision<T> decide(DecisionContext context) {
    return new Decision.Reject<>(reason, key);
  }
}
