package io.orderingengine.internal;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.internal.command.order.OrderOperation;
import io.orderingengine.internal.gateway.CommandGateway;
import io.orderingengine.internal.gateway.OrderGateway;
import io.orderingengine.internal.history.OrderHistories;
import io.orderingengine.internal.order.mapper.ExchangeEncoding;
import io.orderingengine.internal.order.mapper.OrderConverter;
import io.orderingengine.internal.query.OrderSearch;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Shipment;
import io.orderingengine.spi.RowIds;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Optional;

/** The methods that {@link EngineOrders} and {@link EngineUserOrders} share. Thread-safe. */
abstract class AbstractOrders {
  final OrderGateway calls;
  final CommandGateway gateway;

  AbstractOrders(OrderGateway calls) {
    this.calls = calls;
    gateway = calls.gateway();
  }

  public final Outcome<Order> pay(OrderId orderId) {
    return calls.run(orderId, OrderOperation.pay());
  }

  public final Outcome<Order> pay(OrderId orderId, String key) {
    return calls.run(orderId, OrderOperation.pay(), key);
  }

  public final Outcome<Order> payFromBalance(OrderId orderId, Money amount) {
    Require.notNegative("amount", Require.present("amount", amount).amount());
    return calls.run(orderId, OrderOperation.payFromBalance(amount));
  }

  public final Outcome<Order> applyCoupon(OrderId orderId, IssuedCouponId coupon) {
    return calls.run(orderId, OrderOperation.applyCoupon(Require.present("coupon", coupon)));
  }

  public final Outcome<Order> removeCoupon(OrderId orderId) {
    return calls.run(orderId, OrderOperation.removeCoupon());
  }

  public final Outcome<Order> cancel(OrderId orderId) {
    return calls.run(orderId, OrderOperation.cancel());
  }

  public final Outcome<Order> cancel(OrderId orderId, String key) {
    return calls.run(orderId, OrderOperation.cancel(), key);
  }

  public final Optional<Order> find(OrderId orderId) {
    Require.present("orderId", orderId);
    return calls.find(queries -> Optional.of(orderId.value()));
  }

  public Page<Order> page(OrderQuery query, PageRequest request) {
    return calls.pageOfStored(request, new OrderSearch(Require.present("query", query))::orders);
  }

  public final List<Shipment> shipments(OrderId orderId) {
    return calls
        .read(
            orderId,
            (order, queries) ->
                OrderConverter.shipments(order.shipmentItems(queries::shipmentItems)))
        .orElse(List.of());
  }

  public List<OrderHistoryEntry> history(OrderId orderId) {
    return calls.read(orderId, OrderHistories::of).orElse(List.of());
  }

  public final Optional<OrderAccount> account(OrderId orderId) {
    return calls.read(
        orderId,
        (order, queries) -> OrderHistories.accounts(RowIds.of(order.order().id()), queries).get(0));
  }

  public final List<Exchange> exchanges(OrderId orderId) {
    return calls.read(orderId, ExchangeEncoding::read).orElse(List.of());
  }
}
