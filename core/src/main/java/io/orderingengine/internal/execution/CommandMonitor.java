package io.orderingengine.internal.execution;

import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures a command's waiting time, duration and attempts, and reports them to the listeners and
 * to Flight Recorder. The call's completion safely publishes its counts.
 */
public final class CommandMonitor<T> {
  private final CommandCall<T> call;
  private final CompositeListener listeners;
  private final CommandJfrEvent event = new CommandJfrEvent();
  private final long startNanos = System.nanoTime();

  public CommandMonitor(CommandCall<T> call, CompositeListener listeners) {
    this.call = call;
    this.listeners = listeners;
    event.begin();
  }

  /** Runs the command, and reports its outcome to the listeners. */
  public Outcome<T> run(ExecutionStrategy execution, Deadline deadline) {
    try {
      Outcome<T> outcome = execution.run(call, deadline);
      end(outcome.rejection().orElse(null), null);
      return outcome;
    } catch (RuntimeException | Error failure) {
      end(null, failure);
      throw failure;
    }
  }

  /** Runs the command without blocking the caller, and reports its outcome to the listeners. */
  public CompletionStage<Outcome<T>> submit(ExecutionStrategy execution, Deadline deadline) {
    try {
      return execution
          .submit(call, deadline)
          .whenComplete(
              (outcome, failure) ->
                  end(
                      failure == null ? outcome.rejection().orElse(null) : null,
                      failure instanceof CompletionException ? failure.getCause() : failure));
    } catch (RuntimeException refused) {
      end(null, refused);
      throw refused;
    }
  }

  private void end(@Nullable Rejection rejection, @Nullable Throwable failure) {
    long time = System.nanoTime() - startNanos;
    var ended =
        new EndedCommand(
            call.command().kind(),
            rejection,
            failure,
            Duration.ofNanos(time),
            Duration.ofNanos(call.attempts() == 0 ? time : call.firstAttemptNanos() - startNanos),
            call.attempts(),
            failure == null ? null : firstId(UserId::of, Table.USERS, Table.BALANCES),
            failure == null ? null : firstId(OrderId::of, Table.ORDERS));
    record(ended);
    listeners.commandEnded(ended);
  }

  /**
   * Returns the id of the first row that the command reads from any of the given tables, or null if
   * there is none. The balances table can supply a user id, because a balance has the same id as
   * its user.
   */
  private <I> @Nullable I firstId(LongFunction<I> type, Table<?>... tables) {
    return Stream.of(tables)
        .map(call.command().keys()::ids)
        .filter(ids -> !ids.isEmpty())
        .findFirst()
        .map(ids -> type.apply(ids.toArray()[0]))
        .orElse(null);
  }

  private void record(EndedCommand ended) {
    event.end();
    if (event.shouldCommit()) {
      event.kind = ended.kind();
      event.result = ended.result();
      event.waited = ended.waited().toNanos();
      event.attempts = ended.attempts();
      event.commit();
    }
  }
}
