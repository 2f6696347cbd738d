package io.orderingengine.internal.gateway;

import io.orderingengine.internal.command.CommandLookup;
import io.orderingengine.internal.command.KeyedCommand;
import io.orderingengine.internal.command.NotFoundCommand;
import io.orderingengine.internal.command.order.OrderChangeOptions;
import io.orderingengine.internal.command.order.OrderCommand;
import io.orderingengine.internal.command.order.OrderOperation;
import io.orderingengine.internal.command.order.PaymentOperations;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderConverter;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.PrefetchedOrder;
import io.orderingengine.internal.order.mapper.RefundTrackingMode;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.support.Require;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import io.orderingengine.value.Rejection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs operations and queries on existing orders, on behalf of the shop or of one user.
 * Thread-safe.
 *
 * @param metadataEvents whether a change of metadata writes an event
 * @param caller the user whose orders are visible, or null for the shop, which sees all orders
 * @param checks throws if the shop cannot run the command. It may read the store, so it is measured
 *     with the command
 */
public record OrderGateway(
    CommandGateway gateway,
    RefundTrackingResolver trackingResolver,
    boolean metadataEvents,
    @Nullable UserId caller,
    OrderChangeOptions options,
    Runnable checks) {
  /** Creates an instance that acts on behalf of the shop. */
  public OrderGateway(
      CommandGateway gateway, RefundTrackingResolver trackingResolver, boolean metadataEvents) {
    this(gateway, trackingResolver, metadataEvents, null, OrderChangeOptions.NONE, () -> {});
  }

  public RefundTrackingMode tracking() {
    return trackingResolver.mode();
  }

  public OrderGateway with(OrderChangeOptions others) {
    return new OrderGateway(gateway, trackingResolver, metadataEvents, caller, others, checks);
  }

  /** Returns an instance that acts on behalf of a user. */
  public OrderGateway forUser(UserId userId) {
    return new OrderGateway(gateway, trackingResolver, metadataEvents, userId, options, checks);
  }

  /** Returns an instance whose commands first run a further check. */
  public OrderGateway after(Runnable check) {
    Runnable all =
        () -> {
          checks.run();
          check.run();
        };
    return new OrderGateway(gateway, trackingResolver, metadataEvents, caller, options, all);
  }

  /** Returns an instance whose commands need a table that an older store may lack. */
  public OrderGateway requiring(Table<? extends Row> table) {
    return after(() -> gateway.requireTable(table));
  }

  /** Returns an instance whose commands need the tracking of refunds. */
  public OrderGateway requiringTracking() {
    return after(trackingResolver::requireOn);
  }

  public <T> Outcome<T> run(OrderId orderId, OrderOperation<T> operation) {
    return run(operation.kind(), orderId, lookup(orderId, operation, null));
  }

  public <T> Outcome<T> run(OrderId orderId, OrderOperation<T> operation, String key) {
    return run(operation.kind(), orderId, lookup(orderId, operation, Require.key(key)));
  }

  private <T> Outcome<T> run(String kind, @Nullable OrderId orderId, CommandLookup<T> lookup) {
    if (options.isDryRun()) {
      check();
      return gateway.dryRun(lookup);
    }
    return gateway.run(
        kind,
        orderId,
        call -> {
          check();
          return call.run(lookup);
        });
  }

  private void check() {
    checks.run();
    if (options.asCredit()) {
      gateway.requireTable(Table.STORE_CREDITS);
    }
  }

  public <T> CompletionStage<Outcome<T>> submit(
      OrderId orderId, OrderOperation<T> operation, @Nullable String key) {
    if (options.isDryRun()) {
      throw new IllegalStateException(
          "a dry run is not asynchronous: call the same method without Async");
    }
    CommandLookup<T> lookup = lookup(orderId, operation, key);
    return gateway.beginAsync(operation.kind(), orderId).after(checks).submit(lookup);
  }

  /**
   * Runs an operation on the order that owns another row, such as a refund.
   *
   * @param owner looks up the order's id; if the result is empty, the call is rejected with {@code
   *     notFound}
   */
  public <T> Outcome<T> runOnOwner(
      Function<StoreQueries, Optional<Long>> owner,
      Rejection notFound,
      OrderOperation<T> operation) {
    return runOnOwner(owner, notFound, operation, null);
  }

  /** Runs an operation on the order that owns another row, with a key unless that is null. */
  public <T> Outcome<T> runOnOwner(
      Function<StoreQueries, Optional<Long>> owner,
      Rejection notFound,
      OrderOperation<T> operation,
      @Nullable String key) {
    CommandLookup<T> lookup =
        queries ->
            owner
                .apply(queries)
                .map(id -> lookup(OrderId.of(id), operation, key).command(queries))
                .orElseGet(() -> notFound(operation, notFound, key));
    return run(operation.kind(), null, lookup);
  }

  private <T> NotFoundCommand<T> notFound(
      OrderOperation<T> operation, Rejection reason, @Nullable String key) {
    return new NotFoundCommand<>(
        operation.kind(),
        reason,
        key == null ? null : Table.COMMAND_KEYS.key(scope(), operation.kind(), key));
  }

  /** Returns a query that finds the order id of the given refund. */
  public static Function<StoreQueries, Optional<Long>> ownerOfRefund(long id) {
    return queries ->
        Optional.ofNullable(queries.find(Table.REPAYMENTS, id)).map(RepaymentRow::orderId);
  }

  private <T> CommandLookup<T> lookup(
      OrderId orderId, OrderOperation<T> operation, @Nullable String key) {
    Require.present("orderId", orderId);
    return queries -> {
      LoadedOrder known =
          gateway.lookUp(orderId.value(), operation.selection(), operation.parts(), queries);
      if (known == null || !isVisible(known.rows())) {
        return notFound(operation, new OrderNotFound(orderId), key);
      }

      var command =
          new OrderCommand<>(PrefetchedOrder.of(known), operation, scope(), tracking(), options);
      return key == null || options.isDryRun() ? command : new KeyedCommand<>(command, key);
    };
  }

  /**
   * Looks up an order id with the given query, and returns that order if it is visible to the
   * caller.
   */
  public Optional<Order> find(Function<StoreQueries, Optional<Long>> id) {
    return gateway.read(
        queries ->
            id.apply(queries)
                .map(found -> visible(found, queries))
                .map(rows -> OrderConverter.order(rows, tracking(), queries)));
  }

  /**
   * Finds the order that a checkout's key has created. Reads the order after the wait for
   * durability, so that an order that a failover has lost meanwhile is not found.
   */
  public Optional<Order> findByKey(UniqueKey<CommandKeyRow> key) {
    return gateway
        .find(queries -> queries.find(key), CommandKeyRow::resultId)
        .flatMap(
            id -> {
              gateway.awaitDurability();
              return find(queries -> Optional.of(id));
            });
  }

  /** Loads an order, if it exists and is visible to the caller. */
  public Optional<LoadedOrder> load(OrderId orderId, OrderSelection selection) {
    return load(RowIds.of(Require.present("orderId", orderId).value()), selection).stream()
        .findAny();
  }

  /** Loads the orders that exist and are visible to the caller, in any order. */
  public List<LoadedOrder> load(RowIds ids, OrderSelection selection) {
    return visible(gateway.read(queries -> OrderLoader.load(ids, selection, queries)));
  }

  /** Loads the visible orders, and converts each with its public form. */
  public <R> List<R> loadAs(
      RowIds ids, OrderSelection selection, BiFunction<LoadedOrder, Order, R> view) {
    return gateway.read(
        queries -> {
          List<LoadedOrder> loaded = visible(OrderLoader.load(ids, selection, queries));
          List<Order> orders =
              OrderConverter.orders(
                  loaded.stream().map(StoredOrder::of).toList(), tracking(), queries);
          return IntStream.range(0, loaded.size())
              .mapToObj(i -> view.apply(loaded.get(i), orders.get(i)))
              .toList();
        });
  }

  private List<LoadedOrder> visible(List<LoadedOrder> orders) {
    return orders.stream().filter(order -> isVisible(order.rows())).toList();
  }

  public Page<Order> page(PageRequest request, CommandGateway.PageQuery<OrderRows> query) {
    return pageOfStored(
        request, (queries, keyset) -> StoredOrder.read(query.rows(queries, keyset), queries));
  }

  public Page<Order> pageOfStored(
      PageRequest request, CommandGateway.PageQuery<StoredOrder> query) {
    return gateway.page(
        request,
        (queries, keyset) ->
            OrderConverter.orders(query.rows(queries, keyset), tracking(), queries),
        order -> new Position(order.createdAt(), order.id().value()),
        Function.identity());
  }

  /** Returns the scope of the caller's idempotency keys: the user id, or 0 for the shop. */
  public long scope() {
    return caller == null ? 0 : caller.value();
  }

  private @Nullable OrderRows visible(long orderId, StoreQueries queries) {
    OrderRows rows = queries.order(orderId);
    return rows != null && isVisible(rows) ? rows : null;
  }

  /** Returns the ids without those of other users' orders. The shop needs no query for that. */
  public RowIds visible(RowIds orderIds, StoreQueries queries) {
    if (caller == null || orderIds.isEmpty()) {
      return orderIds;
    }
    List<OrderRow> own =
        queries.find(Table.ORDERS, orderIds).stream()
            .filter(row -> row.userId() == caller.value())
            .toList();
    return RowIds.of(own, OrderRow::id);
  }

  private boolean isVisible(OrderRows rows) {
    return caller == null || rows.order().userId() == caller.value();
  }

  public Outcome<Order> record(OrderId orderId, PaymentEvent event) {
    return requiringTracking().run(orderId, PaymentOperations.record(event));
  }
}
