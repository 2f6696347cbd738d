package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.internal.engine.command.KeyedCommand;
import io.orderingengine.internal.engine.command.NotFoundCommand;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.PrefetchedOrder;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.support.Require;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs operations on existing orders, on behalf of the shop or of one user. Thread-safe.
 *
 * @param finder decides which orders the caller can see, and therefore change
 */
public record OrderGateway(
    CommandGateway gateway, OrderLookup orders, OrderFinder finder, OrderChangeOptions options) {

  /** Creates an instance that acts on behalf of the shop. */
  public OrderGateway(CommandGateway gateway) {
    this(
        gateway,
        new OrderLookup(gateway),
        new OrderFinder(gateway.reader(), null),
        OrderChangeOptions.NONE);
  }

  public QueryGateway reader() {
    return gateway.reader();
  }

  public OrderGateway with(OrderChangeOptions others) {
    return new OrderGateway(gateway, orders, finder, others);
  }

  /** Returns an instance that acts on behalf of a user. */
  public OrderGateway forUser(UserId userId) {
    var own = new OrderFinder(reader(), userId);
    return new OrderGateway(gateway, orders, own, options.byCustomer());
  }

  public <T> Outcome<T> run(OrderId orderId, OrderOperation<T> operation) {
    return run(operation.kind(), orderId, lookup(orderId, operation, null));
  }

  public <T> Outcome<T> run(OrderId orderId, OrderOperation<T> operation, String key) {
    return run(operation.kind(), orderId, lookup(orderId, operation, Require.key(key)));
  }

  <T> Outcome<T> run(String kind, @Nullable OrderId orderId, CommandLookup<T> lookup) {
    return options.isDryRun()
        ? gateway.dryRun(lookup)
        : gateway.run(kind, orderId, call -> call.run(lookup));
  }

  /**
   * Runs an operation on the order that owns another row, such as a refund, with a key unless that
   * is null.
   *
   * @param owner looks up the order's id; if the result is empty, the call is rejected with {@code
   *     notFound}
   */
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

  <T> CommandLookup<T> lookup(OrderId orderId, OrderOperation<T> operation, @Nullable String key) {
    Require.present("orderId", orderId);
    return queries -> {
      LoadedOrder known =
          orders.find(orderId.value(), operation.selection(), operation.parts(), queries);
      return command(orderId, known, operation, key);
    };
  }

  <T> Command<T> command(
      OrderId orderId,
      @Nullable LoadedOrder known,
      OrderOperation<T> operation,
      @Nullable String key) {
    if (known == null || !finder.isVisible(known.rows())) {
      return notFound(operation, new OrderNotFound(orderId), key);
    }
    var command = new OrderCommand<>(PrefetchedOrder.of(known), operation, scope(), options);
    return key == null || options.isDryRun() ? command : new KeyedCommand<>(command, key);
  }

  /** Returns the scope of the caller's idempotency keys: the user id, or 0 for the shop. */
  public long scope() {
    UserId caller = finder.caller();
    return caller == null ? 0 : caller.value();
  }

  public Outcome<Order> record(OrderId orderId, PaymentEvent event) {
    return run(orderId, PaymentOperations.record(event));
  }
}
