package io.orderingengine.spring.console;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The orders of a list that another order has replaced. Their state does not show that. */
record ReplacedOrders(Set<OrderId> ids) {
  /**
   * Makes one call per customer with a cancelled or expired order. Finds none if a decorator does
   * not forward {@code successors}.
   */
  static ReplacedOrders among(OrderingEngine engine, List<Order> orders) {
    var reads = new TolerantReads(engine);
    Set<OrderId> replaced = new HashSet<>();
    orders.stream()
        .filter(order -> order.status() == OrderStatus.CANCELLED)
        .collect(groupingBy(Order::userId, mapping(Order::id, toList())))
        .forEach((user, ids) -> replaced.addAll(reads.successors(user, ids).keySet()));
    return new ReplacedOrders(replaced);
  }

  static Html badge(PageContext context) {
    return StatusBadge.CLOSED.of(Message.REPLACED, context);
  }

  boolean contains(Order order) {
    return ids.contains(order.id());
  }

  Object status(PageContext context, OrderWithAccount listed) {
    return contains(listed.order()) ? badge(context) : OrderSummary.status(context, listed);
  }
}
