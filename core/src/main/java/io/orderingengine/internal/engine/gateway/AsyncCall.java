package io.orderingengine.internal.engine.gateway;

import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.internal.engine.execution.CommandCall;
import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.internal.engine.execution.EngineLifecycle;
import io.orderingengine.internal.engine.execution.ExecutionStrategy;
import io.orderingengine.value.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * A call that runs one command without blocking its caller. If the command cannot be submitted, the
 * call returns a failed stage.
 */
public record AsyncCall(
    MonitoredCall call,
    Supplier<Deadline> deadlines,
    ExecutionStrategy execution,
    Executor executor,
    EngineLifecycle lifecycle) {

  public <T> CompletionStage<Outcome<T>> submit(Command<T> command) {
    return submit(new CommandCall<>(command), deadlines.get());
  }

  /** Runs the lookup on the executor. No thread then blocks while it waits for the outcome. */
  public <T> CompletionStage<Outcome<T>> submit(CommandLookup<T> lookup) {
    return CompletableFuture.supplyAsync(
            () -> {
              Deadline deadline = deadlines.get();
              return submit(call.step(() -> call.lookUp(lookup, deadline)), deadline);
            },
            executor)
        .thenCompose(outcome -> outcome);
  }

  private <T> CompletionStage<Outcome<T>> submit(CommandCall<T> command, Deadline deadline) {
    try {
      return lifecycle.trackAsync(() -> call.completeAsync(command, execution, deadline));
    } catch (RuntimeException refused) {
      return CompletableFuture.failedStage(refused);
    }
  }
}
