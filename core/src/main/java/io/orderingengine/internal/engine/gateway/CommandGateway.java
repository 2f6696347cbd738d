package io.orderingengine.internal.engine.gateway;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.internal.engine.command.ChangeExternalId;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.internal.engine.command.KeyedCommand;
import io.orderingengine.internal.engine.execution.CommandMonitor;
import io.orderingengine.internal.engine.execution.CompositeListener;
import io.orderingengine.internal.engine.execution.EngineLifecycle;
import io.orderingengine.internal.engine.execution.group.GroupedExecution;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.support.Require;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands, reports them to the listeners, and rejects them after the engine is closed.
 * Thread-safe.
 */
public final class CommandGateway {
  private final Executions executions;
  private final QueryGateway reader;
  private final Executor executor;
  private final EngineLifecycle lifecycle;
  private final CompositeListener listeners;
  private final Duration timeout;

  /**
   * Creates a gateway.
   *
   * @param timeout how long a command may take, and how long {@link #close} waits for running calls
   */
  public CommandGateway(
      Executions executions,
      Executor executor,
      EngineLifecycle lifecycle,
      CompositeListener listeners,
      Duration timeout) {
    this.executions = executions;
    this.reader = new QueryGateway(executions, lifecycle, timeout);

    this.executor = executor;
    this.lifecycle = lifecycle;
    this.listeners = listeners;
    this.timeout = timeout;
  }

  public QueryGateway reader() {
    return reader;
  }

  public <T> Outcome<T> run(Command<T> command) {
    return run(command.kind(), call -> call.run(command));
  }

  /** Runs a call that reads the store before or after its command, and reports all steps as one. */
  public <T> Outcome<T> run(String kind, Function<MonitoredCall, Outcome<T>> steps) {
    return run(kind, null, steps);
  }

  /** Also names the order for the listeners, in case the call fails before it has a command. */
  public <T> Outcome<T> run(
      String kind, @Nullable OrderId order, Function<MonitoredCall, Outcome<T>> steps) {
    return lifecycle.track(() -> begin(kind, order, listeners).complete(steps));
  }

  private MonitoredCall begin(String kind, @Nullable OrderId order, CompositeListener ofCall) {
    executions.context().store().checkCallersTransaction();
    return new MonitoredCall(
        executions, reader, ofCall.isEnabled() ? new CommandMonitor(kind, order, ofCall) : null);
  }

  /** Returns whether the calling thread's commands share their commits with others. */
  public boolean groupsCommands() {
    return executions.own() instanceof GroupedExecution && !executions.isJoined();
  }

  public <T> Outcome<T> run(IdempotentCommand<T> command, String key) {
    return run(new KeyedCommand<>(command, key));
  }

  /** Validates and runs the command. */
  public <T> Outcome<T> changeExternalId(ChangeExternalId<?, T> command) {
    if (command.externalId() != null) {
      Require.text("externalId", command.externalId(), Require.TEXT);
    }
    return run(command);
  }

  /** Starts to measure an async call. */
  public AsyncCall beginAsync(String kind) {
    requireNoTransaction();
    return new AsyncCall(
        begin(kind, null, listeners.capture()),
        reader::deadline,
        executions.own(),
        executor,
        lifecycle);
  }

  /**
   * Runs a call that is not allowed inside the application's transaction.
   *
   * @param operation the name of the operation, for the error message
   */
  public <R> R outsideTransaction(String operation, Supplier<R> call) {
    if (executions.isJoined()) {
      throw new UnsupportedOperationException(
          operation + " cannot run inside a transaction: end the transaction first");
    }
    return lifecycle.track(call);
  }

  /** Commits rows in the engine's own transaction, unless another caller has inserted them. */
  public void insertUnlessPresent(Changes rows) {
    try {
      executions.context().store().commit(rows);
    } catch (StoreGuardException insertedByAnother) {
      // The rows exist, which is all that the caller needs.
    }
  }

  /** Lets a command decide on one read of its rows, without locks, and discards its changes. */
  public <T> Outcome<T> dryRun(CommandLookup<T> lookup) {
    OrderingStore store = executions.store();
    return reader.read(queries -> DryRun.of(lookup, store::read, queries, reader.now()));
  }

  /** Aborts the application's transaction, and returns the exception to throw. */
  public HostTransactionLostException abort(Exception cause) {
    var lost = new HostTransactionLostException(cause);
    OrderingStore joined = executions.context().store().joined();
    if (joined != null) {
      joined.abort(lost);
    }
    return lost;
  }

  private void requireNoTransaction() {
    if (executions.isJoined()) {
      throw new UnsupportedOperationException(
          "an async call cannot join the open transaction of the calling thread:"
              + " call the same method without Async");
    }
  }

  public void close() {
    boolean first = lifecycle.close();
    executions.own().close();
    lifecycle.await(timeout);
    if (first) {
      executions.context().store().close();
    }
  }
}
