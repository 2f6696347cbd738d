package io.orderingengine.internal.engine.execution.group;

import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.execution.CommandCall;
import io.orderingengine.internal.engine.execution.CommandContext;
import io.orderingengine.internal.engine.execution.CompositeListener;
import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.internal.engine.execution.ExecutionStrategy;
import io.orderingengine.internal.engine.execution.RetryPolicy;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Runs concurrent commands in groups on the commit threads of a {@link CommandQueue}. Groups grow
 * with the load.
 *
 * <p>A caller only waits for its own result, which arrives after the group's commit. The caller
 * does no work for other callers, holds no connection, and takes no lock that a commit thread
 * needs. A caller's thread that is blocked, pinned or interrupted therefore delays no other caller.
 */
public final class GroupedExecution implements ExecutionStrategy {
  private static final long MIN_PARK_NANOS = Duration.ofMillis(100).toNanos();

  private final CommandContext context;
  private final Executor executor;
  private final RowCache rowCache = new RowCache();
  private final CommandQueue queue;
  private final RetryPolicy retry;

  public GroupedExecution(
      CommandContext context,
      Duration timeout,
      Executor executor,
      Grouping grouping,
      CompositeListener listeners) {
    this.context = context;
    this.executor = executor;
    queue = new CommandQueue(context, rowCache, grouping, timeout, listeners);
    retry = new RetryPolicy(timeout);
  }

  @Override
  public <T> Outcome<T> run(CommandCall<T> call, Deadline deadline) {
    anticipate(call);
    Decision<T> decision = decide(call, deadline);
    while (decision instanceof Decision.Undecided) {
      fetch(call, deadline);
      decision = decide(call, deadline);
    }
    return outcome(decision);
  }

  private <T> Decision<T> decide(CommandCall<T> call, Deadline deadline) {
    Thread caller = Thread.currentThread();
    var queued = new QueuedCommand<>(call, deadline, completed -> LockSupport.unpark(caller));
    queue.enqueue(queued);
    await(queued);
    return queued.decisionForCaller();
  }

  /**
   * Waits until the command completes or times out. Keeps waiting if interrupted, and restores the
   * interrupt flag.
   */
  private void await(QueuedCommand<?> queued) {
    boolean interrupted = false;
    while (!queued.isCompleted()) {
      if (!queued.deadline().isExpired() || !queue.failTimedOut(queued)) {
        long left = queued.deadline().remainingNanos();
        LockSupport.parkNanos(queue, Math.max(left, MIN_PARK_NANOS));
        interrupted |= Thread.interrupted();
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public <T> CompletionStage<Outcome<T>> submit(CommandCall<T> call, Deadline deadline) {
    anticipate(call);
    var decided = new CompletableFuture<Decision<T>>();
    CompletionStage<Outcome<T>> result =
        decided
            .thenCompose(decision -> toOutcomeStage(call, decision, deadline))
            .minimalCompletionStage();
    queue.enqueue(
        new QueuedCommand<>(
            call, deadline, completed -> decided.completeAsync(completed::decision, executor)));
    return result;
  }

  private <T> CompletionStage<Outcome<T>> toOutcomeStage(
      CommandCall<T> call, Decision<T> decision, Deadline deadline) {
    if (decision instanceof Decision.Undecided) {
      fetch(call, deadline);
      return submit(call, deadline);
    }
    return CompletableFuture.completedStage(outcome(decision));
  }

  private void anticipate(CommandCall<?> call) {
    call.command().anticipate(rowCache, call.later());
  }

  /** The last read has filled the cache, which may now make a query unnecessary. */
  private void fetch(CommandCall<?> call, Deadline deadline) {
    anticipate(call);
    lookUp(call::fetch, deadline);
  }

  private <T> Outcome<T> outcome(Decision<T> decision) {
    context.awaitEarlierCommits(decision);
    return decision.outcome(this::readResult, context::now);
  }

  @Override
  public <R> R read(Function<StoreQueries, R> query, Deadline deadline) {
    return retry.run(deadline, () -> readOnce(query));
  }

  private <R> R readOnce(Function<StoreQueries, R> query) {
    R result = query.apply(context.store().queries());
    rowCache.addResult(result);
    return result;
  }

  @Override
  public <R> R lookUp(Function<StoreQueries, R> query, Deadline deadline) {
    return retry.runCommand(deadline, () -> context.asCommand(deadline, () -> readOnce(query)));
  }

  /** Reads the result of a committed command. The command timeout starts again for this read. */
  private <R> R readResult(Function<StoreQueries, R> query) {
    return lookUp(query, retry.deadline());
  }

  @Override
  public void close() {
    queue.close();
  }
}
