package io.orderingengine.internal.engine.gateway;

import io.orderingengine.internal.engine.execution.CommandContext;
import io.orderingengine.internal.engine.execution.ExecutionStrategy;
import io.orderingengine.spi.OrderingStore;
import java.util.Objects;
import java.util.function.Function;

/**
 * Chooses between the engine's own transactions and the application's. Thread-safe.
 *
 * @param own runs commands in the engine's own transactions
 * @param joining creates the execution for a call in the application's transaction
 */
public record Executions(
    CommandContext context,
    ExecutionStrategy own,
    Function<CommandContext, ExecutionStrategy> joining) {
  /** Returns the execution for the calling thread, which joins its open transaction, if any. */
  ExecutionStrategy current() {
    OrderingStore joined = context.store().joined();
    return joined == null ? own : joining.apply(context.withStore(joined));
  }

  /** Returns the store as the calling thread's transaction sees it. */
  OrderingStore store() {
    return Objects.requireNonNullElse(context.store().joined(), context.store());
  }

  boolean isJoined() {
    return context.store().joined() != null;
  }
}
