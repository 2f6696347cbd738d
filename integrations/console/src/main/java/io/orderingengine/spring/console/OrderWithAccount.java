package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** An order of a list or an export, with its account. */
record OrderWithAccount(Order order, OrderAccount account) {
  /** Reads the accounts of a page of orders with one call. */
  static Stream<OrderWithAccount> read(OrderingEngine engine, List<Order> orders) {
    Map<OrderId, OrderAccount> accounts =
        engine.orders().accounts(orders.stream().map(Order::id).toList());
    return orders.stream()
        .map(
            order -> new OrderWithAccount(order, Objects.requireNonNull(accounts.get(order.id()))));
  }
}
