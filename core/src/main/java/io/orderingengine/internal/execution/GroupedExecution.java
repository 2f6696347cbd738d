package io.orderingengine.internal.execution;

import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.Decision;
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
public final class GroupedExecution implements Execution {
  private static final long ASK_AGAIN = Duration.ofMillis(100).toNanos();

  private final CommandContext context;
  private final Executor executor;
  private final RowCache memory = new RowCache();
  private final CommandQueue queue;
  private final Retry retry;

  public GroupedExecution(
      CommandContext context,
      Duration timeout,
      Executor executor,
      Grouping grouping,
      Listeners listeners) {
    this.context = context;
    this.executor = executor;
    queue = new CommandQueue(context, memory, grouping, listeners);
    retry = new Retry(timeout);
  }

  @Override
  public <T> Outcome<T> run(Command<T> command, Deadline deadline) {
    Decision<T> decision = decide(command, deadline);
    while (decision instanceof Decision.NeedsRows<T> more) {
      decision = decide(read(more.lookup()::command, deadline), deadline);
    }
    return outcome(decision);
  }

  private <T> Decision<T> decide(Command<T> command, Deadline deadline) {
    Thread caller = Thread.currentThread();
    var queued = new QueuedCommand<>(command, deadline, told -> LockSupport.unpark(caller));
    queue.enter(queued);
    await(queued);
    return queued.decisionForCaller();
  }

  /**
   * Waits until the command completes or times out. Keeps waiting if interrupted, and restores the
   * interrupt flag.
   */
  private void await(QueuedCommand<?> queued) {
    boolean interrupted = false;
    while (!queued.isAnswered()) {
      if (queued.deadline().isOver() && queue.withdraw(queued)) {
        queue.failLate(queued);
      } else {
        long left = queued.deadline().nanosLeft();
        LockSupport.parkNanos(queue, Math.max(left, ASK_AGAIN));
        interrupted |= Thread.interrupted();
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public <T> CompletionStage<Outcome<T>> submit(Command<T> command, Deadline deadline) {
    var decided = new CompletableFuture<Decision<T>>();
    CompletionStage<Outcome<T>> answer =
        decided.thenCompose(decision -> answer(decision, deadline)).minimalCompletionStage();
    queue.enter(
        new QueuedCommand<>(
            command, deadline, told -> decided.completeAsync(told::decision, executor)));
    return answer;
  }

  private <T> CompletionStage<Outcome<T>> answer(Decision<T> decision, Deadline deadline) {
    return decision instanceof Decision.NeedsRows<T> more
        ? submit(read(more.lookup()::command, deadline), deadline)
        : CompletableFuture.completedStage(outcome(decision));
  }

  private <T> Outcome<T> outcome(Decision<T> decision) {
    return decision.outcome(this::readResult, context::now);
  }

  @Override
  public <R> R read(Function<StoreQueries, R> query, Deadline deadline) {
    R result = retry.run(deadline, () -> query.apply(context.store().queries()));
    memory.addResult(result);
    return result;
  }

  /** Reads the result of a committed command, with a new timeout as long as the command's. */
  private <R> R readResult(Function<StoreQueries, R> query) {
    R result = retry.run(() -> query.apply(context.store().queries()));
    memory.addResult(result);
    return result;
  }

  @Override
  public void close() {
    queue.close();
  }
}
