package io.orderingengine.internal.execution;

import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.rows.DecisionContext;
import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.RowKeys;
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
 * A decorator that measures a command's waiting time, duration and attempts, and reports them to
 * the listeners and to Flight Recorder. The fields need no lock: only one thread at a time runs the
 * command, and its completion safely publishes them.
 */
public final class MonitoredCommand<T> implements Command<T> {
  private final Command<T> command;
  private final CompositeListener listeners;
  private final CommandJfrEvent event = new CommandJfrEvent();
  private final long startNanos = System.nanoTime();
  private long waited = -1;
  private int attempts;

  public MonitoredCommand(Command<T> command, CompositeListener listeners) {
    this.command = command;
    this.listeners = listeners;
    event.begin();
  }

  /** Runs the command, and reports its outcome to the listeners. */
  public Outcome<T> run(ExecutionStrategy execution, Deadline deadline) {
    try {
      Outcome<T> outcome = execution.run(this, deadline);
      end(outcome.rejection().orElse(null), null);
      return outcome;
    } catch (RuntimeException | Error failure) {
      end(null, failure);
      throw failure;
    }
  }

  /** Runs the command without blocking the caller, and reports its outcome to the listeners. */
  public CompletionStage<Outcome<T>> submit(ExecutionStrategy execution, Deadline deadline) {
    return execution
        .submit(this, deadline)
        .whenComplete(
            (outcome, failure) ->
                end(
                    failure == null ? outcome.rejection().orElse(null) : null,
                    failure instanceof CompletionException ? failure.getCause() : failure));
  }

  @Override
  public String kind() {
    return command.kind();
  }

  @Override
  public RowKeys keys() {
    return command.keys();
  }

  @Override
  public int estimatedRows(RowKeys keys) {
    return command.estimatedRows(keys);
  }

  @Override
  public boolean needsFreshRows() {
    return command.needsFreshRows();
  }

  @Override
  public Decision<T> decide(DecisionContext context) {
    if (attempts++ == 0) {
      waited = System.nanoTime() - startNanos;
    }
    return command.decide(context);
  }

  private void end(@Nullable Rejection rejection, @Nullable Throwable failure) {
    long time = System.nanoTime() - startNanos;
    var ended =
        new EndedCommand(
            kind(),
            rejection,
            failure,
            Duration.ofNanos(time),
            Duration.ofNanos(attempts == 0 ? time : waited),
            attempts,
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
        .map(command.keys()::ids)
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
