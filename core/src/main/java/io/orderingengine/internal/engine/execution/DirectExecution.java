package io.orderingengine.internal.engine.execution;

import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs each command on the calling thread, without grouping: reads the rows, decides and commits.
 * After a conflict, all three steps are repeated with new ids.
 */
public sealed class DirectExecution implements ExecutionStrategy permits JoinedExecution {
  final CommandContext context;
  private final RetryPolicy retry;
  private final Executor executor;
  private final EngineLifecycle lifecycle;

  /**
   * Creates an execution.
   *
   * @param lifecycle rejects async commands that start after the engine was closed
   */
  public DirectExecution(
      CommandContext context, RetryPolicy retry, Executor executor, EngineLifecycle lifecycle) {
    this.context = context;
    this.retry = retry;
    this.executor = executor;
    this.lifecycle = lifecycle;
  }

  @Override
  public <T> Outcome<T> run(CommandCall<T> call, Deadline deadline) {
    Decision<T> decision = decide(call, deadline);
    while (decision instanceof Decision.Undecided) {
      lookUp(call::fetch, deadline);
      decision = decide(call, deadline);
      if (decision instanceof Decision.Undecided && deadline.isExpired()) {
        throw deadline.timeoutException("its rows kept changing, or took too long to read", null);
      }
    }
    context.awaitEarlierCommits(decision);
    return decision.outcome(this::readResult, context::now);
  }

  private <T> Decision<T> decide(CommandCall<T> call, Deadline deadline) {
    RowKeys keys = call.keys();
    return retry.runCommand(
        deadline, call::isHopeless, () -> context.asCommand(deadline, () -> attempt(call, keys)));
  }

  /**
   * Runs the command on the executor. The timeout restarts when the task begins, because the
   * executor may delay the task for a long time.
   */
  @Override
  public <T> CompletionStage<Outcome<T>> submit(CommandCall<T> call, Deadline deadline) {
    return CompletableFuture.supplyAsync(
            () -> lifecycle.track(() -> run(call, Deadline.after(deadline.timeout()))), executor)
        .minimalCompletionStage();
  }

  @Override
  public <R> R read(Function<StoreQueries, R> query, Deadline deadline) {
    return within(deadline, () -> retry.run(deadline, () -> query.apply(queries())));
  }

  @Override
  public <R> R lookUp(Function<StoreQueries, R> query, Deadline deadline) {
    return within(deadline, () -> readAsCommand(query, deadline));
  }

  private <R> R readAsCommand(Function<StoreQueries, R> query, Deadline deadline) {
    return retry.runCommand(
        deadline, () -> context.asCommand(deadline, () -> query.apply(queries())));
  }

  /** Runs work whose waits for locks must end at the deadline. */
  <R> R within(Deadline deadline, Supplier<R> work) {
    return work.get();
  }

  /** Reads the result of a committed command. The command timeout starts again for this read. */
  private <R> R readResult(Function<StoreQueries, R> query) {
    return readAsCommand(query, retry.deadline());
  }

  /**
   * Does nothing, because there is no queue and {@link EngineLifecycle} waits for the running
   * commands.
   */
  @Override
  public void close() {}

  /** Returns the queries that are used to look up a command's rows and to read its result. */
  StoreQueries queries() {
    return context.store().queries();
  }

  /** Makes one attempt: reads the rows, decides the command and commits its changes. */
  <T> Decision<T> attempt(CommandCall<T> call, RowKeys keys) {
    Decision<T> decision = call.decide(context.decision(call, context.read(keys), context.now()));
    if (!decision.changes().isEmpty()) {
      context.commit(decision.changes());
    }
    return decision;
  }
}
