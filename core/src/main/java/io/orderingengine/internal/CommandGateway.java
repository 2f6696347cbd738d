package io.orderingengine.internal;

import io.orderingengine.check.Require;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.CommandLookup;
import io.orderingengine.internal.command.IdempotentCommand;
import io.orderingengine.internal.command.KeyedCommand;
import io.orderingengine.internal.command.NotFoundCommand;
import io.orderingengine.internal.command.RepeatLookupCommand;
import io.orderingengine.internal.command.order.PrefetchedOrder;
import io.orderingengine.internal.execution.CommandContext;
import io.orderingengine.internal.execution.Deadline;
import io.orderingengine.internal.execution.Execution;
import io.orderingengine.internal.execution.GroupedExecution;
import io.orderingengine.internal.execution.Lifecycle;
import io.orderingengine.internal.execution.Listeners;
import io.orderingengine.internal.execution.WatchedCommand;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for the calls of all features. Rejects calls once the engine is closed.
 * Thread-safe.
 */
public final class CommandGateway {
  private final CommandContext context;
  private final Execution own;
  private final Function<CommandContext, Execution> joining;
  private final Executor executor;
  private final Lifecycle lifecycle;
  private final Listeners listeners;
  private final Duration timeout;
  private final OrderLookups lookups = new OrderLookups();

  /**
   * Creates a gateway.
   *
   * @param own runs commands in transactions of the engine
   * @param joining runs commands in a store that has joined a transaction of the application
   * @param timeout how long a command may take, and {@link #close} waits for running calls
   */
  public CommandGateway(
      CommandContext context,
      Execution own,
      Function<CommandContext, Execution> joining,
      Executor executor,
      Lifecycle lifecycle,
      Listeners listeners,
      Duration timeout) {
    this.context = context;
    this.own = own;
    this.joining = joining;
    this.executor = executor;
    this.lifecycle = lifecycle;
    this.listeners = listeners;
    this.timeout = timeout;
  }

  public Instant now() {
    return context.now();
  }

  /** The deadline of a command that begins now, and of the reads that prepare it. */
  Deadline deadline() {
    return Deadline.after(timeout);
  }

  <T> Outcome<T> run(Command<T> command) {
    return run(command, deadline());
  }

  <T> Outcome<T> run(Command<T> command, Deadline deadline) {
    return lifecycle.during(
        () ->
            listeners.areWatching()
                ? new WatchedCommand<>(command, listeners).run(execution(), deadline)
                : execution().run(command, deadline));
  }

  public <T> Outcome<T> run(CommandLookup<T> lookup) {
    Deadline deadline = deadline();
    Command<T> command = read(lookup::command, deadline);
    boolean mayBeNewer = command instanceof NotFoundCommand && isJoined();
    return run(mayBeNewer ? new RepeatLookupCommand<>(command.kind(), lookup) : command, deadline);
  }

  /** Looks up an order for a command. Calls that share their commits share this query too. */
  @Nullable PrefetchedOrder lookUp(long orderId, boolean needsLedger, StoreQueries queries) {
    return own instanceof GroupedExecution && !isJoined()
        ? lookups.find(orderId, needsLedger, queries)
        : OrderLookups.findAlone(orderId, needsLedger, queries);
  }

  /** How calls of this thread run: in the transaction that it has open, or else in the engine's. */
  private Execution execution() {
    OrderingStore joined = context.store().joined();
    return joined == null ? own : joining.apply(context.in(joined));
  }

  <T> Outcome<T> run(IdempotentCommand<T> command, String key) {
    return run(new KeyedCommand<>(command, key));
  }

  <T> CompletionStage<Outcome<T>> submit(Command<T> command) {
    return submit(command, deadline());
  }

  /**
   * Runs a command without blocking the calling thread. If the command is refused, the stage fails.
   */
  private <T> CompletionStage<Outcome<T>> submit(Command<T> command, Deadline deadline) {
    requireAsync();
    try {
      return lifecycle.until(
          () ->
              listeners.areWatching()
                  ? new WatchedCommand<>(command, listeners).submit(own, deadline)
                  : own.submit(command, deadline));
    } catch (RuntimeException refused) {
      return CompletableFuture.failedStage(refused);
    }
  }

  <T> CompletionStage<Outcome<T>> submit(IdempotentCommand<T> command, String key) {
    return submit(new KeyedCommand<>(command, key));
  }

  /** Looks the rows up on the executor; no thread blocks during the command. */
  <T> CompletionStage<Outcome<T>> submit(CommandLookup<T> lookup) {
    requireAsync();
    return CompletableFuture.supplyAsync(
            () -> {
              Deadline deadline = deadline();
              return submit(read(lookup::command, deadline), deadline);
            },
            executor)
        .thenCompose(outcome -> outcome);
  }

  /**
   * Makes a call that cannot join a transaction of the application.
   *
   * @param what the subject of the error message
   */
  public <R> R outside(String what, Supplier<R> call) {
    if (isJoined()) {
      throw new UnsupportedOperationException(
          what + " cannot run inside a transaction: end the transaction first");
    }
    return lifecycle.during(call);
  }

  /** Reads for a caller, who learns early that the store is away. */
  public <R> R read(Function<StoreQueries, R> query) {
    return read(query, Deadline.ofQuery(timeout));
  }

  /** Reads for a command, within its deadline. */
  <R> R read(Function<StoreQueries, R> query, Deadline deadline) {
    return lifecycle.during(() -> execution().read(query, deadline));
  }

  /**
   * Reads for a command that must find all rows, also those that are newer than the snapshot of the
   * application's transaction. The command must already have updated their parent row: where the
   * store cannot show newer rows, that update has then failed.
   */
  <R> R readLatest(Function<StoreQueries, R> query, Deadline deadline) {
    return lifecycle.during(() -> execution().readLatest(query, deadline));
  }

  /** Finds a row and converts it, if it exists. */
  <R, T> Optional<T> find(RowQuery<R> query, Function<? super R, ? extends T> view) {
    return find(query, Deadline.ofQuery(timeout)).map(view);
  }

  /** Finds a row for a command, within its deadline. */
  <R> Optional<R> find(RowQuery<R> query, Deadline deadline) {
    return read(queries -> Optional.<R>ofNullable(query.row(queries)), deadline);
  }

  /** A query for one row, or null if it does not exist. */
  interface RowQuery<R> {
    @Nullable R row(StoreQueries queries);
  }

  /** Finds a row by its external id and converts it, if it exists. */
  <R, T> Optional<T> findByExternalId(
      Table<R> table, String externalId, Function<? super R, ? extends T> view) {
    Require.present("externalId", externalId);
    return find(queries -> queries.find(table.key(externalId)), view);
  }

  /** Reads one page. */
  public <R, T> Page<T> page(
      PageRequest request,
      PageQuery<R> query,
      Function<R, Position> position,
      Function<R, T> view) {
    return pageOf(request, query, position, rows -> rows.stream().map(view).toList());
  }

  /**
   * Reads one page, and one more row to find out whether another page follows.
   *
   * @param view converts all rows of the page together
   */
  <R, T> Page<T> pageOf(
      PageRequest request,
      PageQuery<R> query,
      Function<R, Position> position,
      Function<List<R>, List<T>> view) {
    int size = Require.present("request", request).size();
    var keyset = new Keyset(request.newestFirst(), request.after(), size + 1);
    List<R> rows = read(queries -> query.rows(queries, keyset));
    if (rows.size() <= size) {
      return new Page<>(view.apply(rows), Optional.empty());
    }
    PageRequest next = request.after(position.apply(rows.get(size - 1)));
    return new Page<>(view.apply(rows.subList(0, size)), Optional.of(next));
  }

  public static Position position(Row row) {
    return new Position(row.createdAt(), row.id());
  }

  /** A query for one page. */
  public interface PageQuery<R> {
    List<R> rows(StoreQueries queries, Keyset keyset);
  }

  /** Whether the application has a transaction open on the calling thread. */
  boolean isJoined() {
    return context.store().joined() != null;
  }

  /** Aborts the application's transaction, and returns the exception to throw. */
  HostTransactionLostException abort(Exception cause) {
    var lost = new HostTransactionLostException(cause);
    OrderingStore joined = context.store().joined();
    if (joined != null) {
      joined.abort(lost);
    }
    return lost;
  }

  private void requireAsync() {
    if (isJoined()) {
      throw new UnsupportedOperationException(
          "an async call cannot join the open transaction of the calling thread:"
              + " call the same method without Async");
    }
  }

  public void close() {
    boolean first = lifecycle.close();
    own.close();
    lifecycle.await(timeout);
    if (first) {
      context.store().close();
    }
  }
}
