package io.orderingengine.spring.console.internal.order;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spring.console.internal.fallback.TolerantReads;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.StatusBadge;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The orders of a list that another order has replaced. Their state does not show that. */
public record ReplacedOrders(Set<OrderId> ids) {
  /**
   * Makes one call per customer with a cancelled or expired order. Finds none if a decorator does
   * not forward {@code successors}.
   */
  public static ReplacedOrders among(OrderingEngine engine, List<Order> orders) {
    var reads = new TolerantReads(engine);
    Set<OrderId> replaced = new HashSet<>();
    orders.stream()
        .filter(order -> order.status() == OrderStatus.CANCELLED)
        .collect(groupingBy(Order::userId, mapping(Order::id, toList())))
        .forEach((user, ids) -> replaced.addAll(reads.successors(user, ids).keySet()));
    return new ReplacedOrders(replaced);
  }

  public static Html badge(PageContext context) {
    return StatusBadge.CLOSED.of(Message.REPLACED, context);
  }

  public boolean contains(Order order) {
    return ids.contains(order.id());
  }

  public Object status(PageContext context, OrderWithAccount listed) {
    return contains(listed.order()) ? badge(context) : OrderSummary.status(context, listed);
  }
}
