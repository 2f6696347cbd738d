package io.orderingengine.internal.gateway;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.internal.command.ChangeExternalId;
import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.CommandLookup;
import io.orderingengine.internal.command.IdempotentCommand;
import io.orderingengine.internal.command.KeyedCommand;
import io.orderingengine.internal.execution.CommandContext;
import io.orderingengine.internal.execution.CommandMonitor;
import io.orderingengine.internal.execution.CompositeListener;
import io.orderingengine.internal.execution.Deadline;
import io.orderingengine.internal.execution.EngineLifecycle;
import io.orderingengine.internal.execution.ExecutionStrategy;
import io.orderingengine.internal.execution.MissingTables;
import io.orderingengine.internal.execution.RetryPolicy;
import io.orderingengine.internal.execution.group.GroupedExecution;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.PrefetchedOrder;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.support.Require;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for all commands and queries. Chooses the {@link ExecutionStrategy} for each
 * call, and rejects calls after the engine is closed. Thread-safe.
 */
public final class CommandGateway {
  private static final int QUERY_ROUNDS = 3;

  private final CommandContext context;
  private final ExecutionStrategy ownExecution;
  private final Function<CommandContext, ExecutionStrategy> joinedExecutionFactory;
  private final Executor executor;
  private final EngineLifecycle lifecycle;
  private final CompositeListener listeners;
  private final Duration timeout;

  /** Whether the last lookup needed the ledger, so that the next one probably will. */
  private volatile boolean expectsCardOrder;

  private final Set<Table<?>> knownTables = ConcurrentHashMap.newKeySet();

  /**
   * Creates a gateway.
   *
   * @param ownExecution runs commands in the engine's own transactions
   * @param joinedExecutionFactory creates the execution for a call in the application's transaction
   * @param timeout how long a command may take, and how long {@link #close} waits for running calls
   */
  public CommandGateway(
      CommandContext context,
      ExecutionStrategy ownExecution,
      Function<CommandContext, ExecutionStrategy> joinedExecutionFactory,
      Executor executor,
      EngineLifecycle lifecycle,
      CompositeListener listeners,
      Duration timeout) {
    this.context = context;
    this.ownExecution = ownExecution;
    this.joinedExecutionFactory = joinedExecutionFactory;
    this.executor = executor;
    this.lifecycle = lifecycle;
    this.listeners = listeners;
    this.timeout = timeout;
  }

  public Instant now() {
    return context.now();
  }

  /** Returns the deadline for a command that begins now, including its preparatory reads. */
  public Deadline deadline() {
    return Deadline.after(timeout);
  }

  public <T> Outcome<T> run(Command<T> command) {
    return run(command.kind(), call -> call.run(command));
  }

  /** Runs a call that reads the store before or after its command, and reports all steps as one. */
  public <T> Outcome<T> run(String kind, Function<MonitoredCall, Outcome<T>> steps) {
    return run(kind, null, steps);
  }

  <T> Outcome<T> run(
      String kind, @Nullable OrderId order, Function<MonitoredCall, Outcome<T>> steps) {
    return lifecycle.track(() -> begin(kind, order, listeners).complete(steps));
  }

  private MonitoredCall begin(String kind, @Nullable OrderId order, CompositeListener ofCall) {
    return new MonitoredCall(
        this, ofCall.isEnabled() ? new CommandMonitor(kind, order, ofCall) : null);
  }

  /**
   * Looks up an order for a command, and returns null if it does not exist. With group commit, it
   * guesses the order's parts from the previous lookup.
   *
   * @param rare the parts to read with the order only if that request has several tables anyway
   */
  @Nullable LoadedOrder lookUp(
      long orderId, OrderSelection selection, OrderParts rare, StoreQueries queries) {
    if (!(ownExecution instanceof GroupedExecution) || isJoined()) {
      return OrderLoader.load(orderId, selection, queries);
    }
    OrderParts likely =
        expectsCardOrder ? PrefetchedOrder.OF_CARD_ORDER.and(rare) : OrderParts.NONE;
    LoadedOrder order = OrderLoader.load(orderId, selection.expecting(likely), queries);
    expectsCardOrder = order != null && order.has(Table.OUTSIDE_PAYMENTS);
    return order;
  }

  /**
   * Returns the execution strategy for the calling thread. If the application has a transaction
   * open on this thread, the strategy runs commands in that transaction.
   */
  ExecutionStrategy execution() {
    OrderingStore joined = context.store().joined();
    return joined == null ? ownExecution : joinedExecutionFactory.apply(context.withStore(joined));
  }

  public <T> Outcome<T> run(IdempotentCommand<T> command, String key) {
    return run(new KeyedCommand<>(command, key));
  }

  /** Validates and runs the command, unless the store could keep finding the row by its old id. */
  public <T> Outcome<T> changeExternalId(ChangeExternalId<?, T> command) {
    if (command.externalId() != null) {
      Require.text("externalId", command.externalId(), Require.TEXT);
    }
    if (!context.store().canReplaceKeys()) {
      throw new UnsupportedOperationException(
          "this store cannot change external ids: implement OrderingStore.canReplaceKeys() in the"
              + " store, and in each ForwardingStore that wraps it");
    }
    return run(command);
  }

  public <T> CompletionStage<Outcome<T>> submit(Command<T> command) {
    return beginAsync(command.kind(), null).submit(command);
  }

  public <T> CompletionStage<Outcome<T>> submit(IdempotentCommand<T> command, String key) {
    return submit(new KeyedCommand<>(command, key));
  }

  /** Starts to measure an async call, which may name an order. */
  public AsyncCall beginAsync(String kind, @Nullable OrderId order) {
    requireNoTransaction();
    return new AsyncCall(
        begin(kind, order, listeners.capture()), this::deadline, ownExecution, executor, lifecycle);
  }

  /**
   * Runs a call that is not allowed inside the application's transaction.
   *
   * @param operation the name of the operation, for the error message
   */
  public <R> R outsideTransaction(String operation, Supplier<R> call) {
    if (isJoined()) {
      throw new UnsupportedOperationException(
          operation + " cannot run inside a transaction: end the transaction first");
    }
    return lifecycle.track(call);
  }

  /**
   * Runs a standalone query. It has a short deadline, so that it fails quickly if the store is
   * unavailable. A slow query can use up that deadline in one attempt, so after a conflict the
   * deadline starts again, for {@link #QUERY_ROUNDS} rounds in all.
   */
  public <R> R read(Function<StoreQueries, R> query) {
    Supplier<R> round = () -> execution().read(query, Deadline.ofQuery(timeout));
    return lifecycle.track(() -> RetryPolicy.retryConflicts(QUERY_ROUNDS, round));
  }

  /**
   * Reads a setting of the shop, which both commands and queries need. The read has a command's
   * priority and waits as long for a lock, but fails as quickly as a query if the store is
   * unavailable.
   */
  <R> R readSetting(Function<StoreQueries, R> query) {
    Deadline deadline = deadline();
    Supplier<R> read =
        () -> read(queries -> context.asCommand(deadline, () -> query.apply(queries)));
    return isJoined() ? read.get() : RetryPolicy.retryLockTimeouts(deadline, read);
  }

  /** Runs a query as part of a command, within the command's deadline. */
  public <R> R read(Function<StoreQueries, R> query, Deadline deadline) {
    return lifecycle.track(() -> execution().lookUp(query, deadline));
  }

  /**
   * Runs a query that also sees rows committed after the application's transaction took its
   * snapshot. The command must first update the parent row of the queried rows. Some stores cannot
   * read past their snapshot. On those stores, the update of the parent row fails if newer rows
   * exist, so no row is silently missed.
   */
  public <R> R readLatest(Function<StoreQueries, R> query, Deadline deadline) {
    return lifecycle.track(() -> execution().readLatest(query, deadline));
  }

  /**
   * Finds a row, and converts it with {@code view}. Returns an empty optional if there is no such
   * row.
   */
  public <R, T> Optional<T> find(RowQuery<R> query, Function<? super R, ? extends T> view) {
    return read(queries -> Optional.<R>ofNullable(query.row(queries))).map(view);
  }

  /** A query that returns one row, or null if the row does not exist. */
  public interface RowQuery<R> {
    @Nullable R row(StoreQueries queries);
  }

  /**
   * Finds a row by its external id, and converts it with {@code view}. Returns an empty optional if
   * there is no such row.
   */
  public <R, T> Optional<T> findByExternalId(
      Table<R> table, String externalId, Function<? super R, ? extends T> view) {
    if (!Require.isStorable(Require.present("externalId", externalId))) {
      return Optional.empty();
    }
    return find(queries -> queries.find(table.key(externalId)), view);
  }

  /** Finds the rows with any spelling of an external id, in the order of their ids. */
  public <R extends Row> Stream<R> searchByExternalId(Table<R> table, String text) {
    if (!Require.canMatch("text", text)) {
      return Stream.empty();
    }
    return read(queries -> queries.searchByExternalId(table, text)).stream()
        .sorted(Comparator.comparingLong(Row::id));
  }

  /** Reads one page, and converts each row with {@code view}. */
  public <R, T> Page<T> page(
      PageRequest request,
      PageQuery<R> query,
      Function<R, Position> position,
      Function<R, T> view) {
    return pageOf(request, query, position, rows -> rows.stream().map(view).toList());
  }

  /**
   * Reads one page. Fetches one extra row to determine whether another page follows.
   *
   * @param view converts all rows of the page together
   */
  public <R, T> Page<T> pageOf(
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

  /**
   * Throws if the store was written for an earlier version, and lacks a table that a call needs.
   */
  public void requireTable(Table<? extends Row> table) {
    if (!hasTable(table)) {
      throw new UnsupportedOperationException(
          "this call needs the table "
              + table
              + ": add it to your store, or grant your database user access to it and restart");
    }
  }

  /**
   * Throws if a query would miss rows that this process may not read. The tables may be missing.
   */
  public void requireGrants(List<Table<? extends Row>> tables) {
    List<String> denied =
        read(
            queries ->
                tables.stream()
                    .filter(table -> MissingTables.isDenied(table, queries))
                    .map(Table::name)
                    .toList());
    if (!denied.isEmpty()) {
      throw new UnsupportedOperationException(
          "this call reads the table "
              + denied.get(0)
              + ": GRANT SELECT on it to your database user, and restart");
    }
  }

  /** Returns false if the store was written for an earlier version, and lacks the table. */
  public boolean hasTable(Table<? extends Row> table) {
    if (!knownTables.contains(table)
        && readSetting(queries -> OptionalTables.exists(table, queries))) {
      knownTables.add(table);
    }
    return knownTables.contains(table);
  }

  /** Reads rows by their keys in one round trip, without locks. */
  public Rows readRows(RowKeys keys) {
    OrderingStore store = Objects.requireNonNullElse(context.store().joined(), context.store());
    return read(queries -> store.read(keys));
  }

  /** Returns the rows that other transactions have locked, without waiting for them. */
  public RowKeys lockedRows(RowKeys keys) {
    return read(queries -> context.store().held(keys));
  }

  /** Runs several queries on one snapshot. */
  public <R> R readAtOneMoment(Function<StoreQueries, R> reads) {
    OrderingStore store = Objects.requireNonNullElse(context.store().joined(), context.store());
    return read(queries -> store.atOneMoment(reads));
  }

  /** Lets a command decide on one read of its rows, without locks, and discards its changes. */
  public <T> Outcome<T> dryRun(CommandLookup<T> lookup) {
    OrderingStore store = Objects.requireNonNullElse(context.store().joined(), context.store());
    return read(queries -> DryRun.of(lookup, store::read, queries, now()));
  }

  /** Waits until the rows that were read are durable; see {@link OrderingStore#awaitDurability}. */
  public void awaitDurability() {
    Objects.requireNonNullElse(context.store().joined(), context.store()).awaitDurability();
  }

  /** Returns whether the application has a transaction open on the calling thread. */
  public boolean isJoined() {
    return context.store().joined() != null;
  }

  /** Aborts the application's transaction, and returns the exception to throw. */
  public HostTransactionLostException abort(Exception cause) {
    var lost = new HostTransactionLostException(cause);
    OrderingStore joined = context.store().joined();
    if (joined != null) {
      joined.abort(lost);
    }
    return lost;
  }

  private void requireNoTransaction() {
    if (isJoined()) {
      throw new UnsupportedOperationException(
          "an async call cannot join the open transaction of the calling thread:"
              + " call the same method without Async");
    }
  }

  public void close() {
    boolean first = lifecycle.close();
    ownExecution.close();
    lifecycle.await(timeout);
    if (first) {
      context.store().close();
    }
  }
}
