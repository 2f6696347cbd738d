package io.orderingengine.internal.engine.gateway;

import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.internal.engine.execution.CommandCall;
import io.orderingengine.internal.engine.execution.CommandMonitor;
import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.internal.engine.execution.ExecutionStrategy;
import io.orderingengine.value.Outcome;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call of the API that changes the shop. Its checks, lookups and commands are reported to the
 * listeners together, and once. Used by one thread at a time.
 */
public final class MonitoredCall {
  private final Executions executions;
  private final QueryGateway reader;

  /** Null if nothing listens. */
  private final @Nullable CommandMonitor monitor;

  MonitoredCall(Executions executions, QueryGateway reader, @Nullable CommandMonitor monitor) {
    this.executions = executions;
    this.reader = reader;
    this.monitor = monitor;
  }

  public <T> Outcome<T> run(Command<T> command) {
    return run(new CommandCall<>(command), reader.deadline());
  }

  public <T> Outcome<T> run(CommandLookup<T> lookup) {
    Deadline deadline = reader.deadline();
    return run(lookUp(lookup, deadline), deadline);
  }

  public <T> Outcome<T> run(CommandCall<T> command, Deadline deadline) {
    watch(command);
    return executions.current().run(command, deadline);
  }

  <T> CommandCall<T> lookUp(CommandLookup<T> lookup, Deadline deadline) {
    return new CommandCall<>(reader.read(lookup::command, deadline), lookup);
  }

  /** Runs all steps of a blocking call, and reports their result. */
  <T> Outcome<T> complete(Function<MonitoredCall, Outcome<T>> steps) {
    Outcome<T> outcome = step(() -> steps.apply(this));
    end(outcome, null);
    return outcome;
  }

  /** Submits the command of an async call, and reports its result. */
  <T> CompletionStage<Outcome<T>> completeAsync(
      CommandCall<T> command, ExecutionStrategy execution, Deadline deadline) {
    watch(command);
    CompletionStage<Outcome<T>> result = step(() -> execution.submit(command, deadline));
    return monitor == null
        ? result
        : result.whenComplete(
            (outcome, failure) ->
                end(
                    outcome,
                    failure instanceof CompletionException ? failure.getCause() : failure));
  }

  /** Runs a step whose failure ends the call. */
  <R> R step(Supplier<R> work) {
    try {
      return work.get();
    } catch (RuntimeException | Error failure) {
      end(null, failure);
      throw failure;
    }
  }

  private void watch(CommandCall<?> command) {
    if (monitor != null) {
      monitor.watch(command);
    }
  }

  private void end(@Nullable Outcome<?> outcome, @Nullable Throwable failure) {
    if (monitor != null) {
      monitor.end(outcome, failure);
    }
  }
}
