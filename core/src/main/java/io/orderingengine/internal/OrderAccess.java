package io.orderingengine.internal;

import io.orderingengine.check.Require;
import io.orderingengine.internal.command.CancelOrder;
import io.orderingengine.internal.command.FromRows;
import io.orderingengine.internal.command.KeyedCommand;
import io.orderingengine.internal.command.KnownOrder;
import io.orderingengine.internal.command.Lookup;
import io.orderingengine.internal.command.NotFound;
import io.orderingengine.internal.command.OnKnownOrders;
import io.orderingengine.internal.command.PayOrder;
import io.orderingengine.internal.command.RepeatableCommand;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Access to existing orders: the shop sees all, a user sees their own. Has the calls that both
 * share. Thread-safe.
 */
abstract class OrderAccess {
  final CommandGateway gateway;
  private final @Nullable UserId caller;

  /**
   * Gives access.
   *
   * @param caller the user, who cannot see other users' orders, or null for the shop
   */
  OrderAccess(CommandGateway gateway, @Nullable UserId caller) {
    this.gateway = gateway;
    this.caller = caller;
  }

  public final Outcome<Order> pay(OrderId orderId) {
    return run(orderId, PayOrder.KIND, PayOrder::new, null);
  }

  public final Outcome<Order> pay(OrderId orderId, String key) {
    return run(orderId, PayOrder.KIND, PayOrder::new, Require.key(key));
  }

  public final Outcome<Order> payFromBalance(OrderId orderId, Money amount) {
    Require.notNegative("amount", Require.present("amount", amount).amount());
    return run(orderId, PayOrder.KIND, (order, scope) -> new PayOrder(order, scope, amount), null);
  }

  public final Outcome<Order> cancel(OrderId orderId) {
    return run(orderId, CancelOrder.KIND, CancelOrder::new, null);
  }

  public final Outcome<Order> cancel(OrderId orderId, String key) {
    return run(orderId, CancelOrder.KIND, CancelOrder::new, Require.key(key));
  }

  public final Optional<Order> find(OrderId orderId) {
    Require.present("orderId", orderId);
    return gateway.find(queries -> visible(orderId, queries), FromRows::order);
  }

  /** Finds the order that a kind of command has made or changed under a key. */
  final Optional<Order> find(String kind, String key) {
    return gateway.find(
        queries -> {
          CommandKeyRow used = queries.find(Table.COMMAND_KEYS.key(scope(), kind, key));
          return used == null ? null : queries.order(used.resultId());
        },
        FromRows::order);
  }

  final <T> Outcome<T> run(
      OrderId orderId,
      String kind,
      BiFunction<KnownOrder, Long, RepeatableCommand<T>> made,
      @Nullable String key) {
    return gateway.run(lookup(orderId, kind, made, key));
  }

  /** Finds an order that the caller can see, and makes a command for it. */
  final <T> Lookup<T> lookup(
      OrderId orderId,
      String kind,
      BiFunction<KnownOrder, Long, RepeatableCommand<T>> made,
      @Nullable String key) {
    Require.present("orderId", orderId);
    return queries -> {
      OrderRows rows = visible(orderId, queries);
      if (rows == null) {
        return new NotFound<>(
            kind,
            new OrderNotFound(orderId),
            key == null ? null : Table.COMMAND_KEYS.key(scope(), kind, key));
      }
      KnownOrder known = KnownOrder.of(rows, queries);
      RepeatableCommand<T> command = made.apply(known, scope());
      return new OnKnownOrders<>(
          List.of(known),
          key == null ? command : new KeyedCommand<>(command, key),
          lookup(orderId, kind, made, key));
    };
  }

  /** Whose idempotency keys these calls use: those of the user, or of the shop. */
  private long scope() {
    return caller == null ? 0 : caller.value();
  }

  /** The rows of an order, or null if the caller cannot see it. */
  private @Nullable OrderRows visible(OrderId orderId, StoreQueries queries) {
    OrderRows rows = queries.order(orderId.value());
    boolean visible = rows != null && (caller == null || rows.order().userId() == caller.value());
    return visible ? rows : null;
  }
}
