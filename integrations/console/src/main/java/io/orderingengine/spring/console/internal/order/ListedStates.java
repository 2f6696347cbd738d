package io.orderingengine.spring.console.internal.order;

import static io.orderingengine.spring.console.internal.text.Html.tag;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.StatusBadge;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What the states of a list's orders do not show: which were replaced, which wait for stock, and
 * which count as refunded before the money has left.
 */
public record ListedStates(Set<OrderId> replaced, Set<OrderId> waiting, Set<OrderId> unsent) {
  /** Makes one call per customer with a cancelled or expired order, and per refunded order. */
  public static ListedStates of(OrderingEngine engine, List<Order> orders) {

    Set<OrderId> replaced = new HashSet<>();
    orders.stream()
        .filter(order -> order.status() == OrderStatus.CANCELLED)
        .collect(groupingBy(Order::userId, mapping(Order::id, toList())))
        .forEach(
            (user, ids) -> replaced.addAll(engine.orders().forUser(user).successors(ids).keySet()));
    Set<OrderId> unsent =
        orders.stream()
            .filter(order -> order.state() == OrderState.REFUNDED)
            .map(Order::id)
            .filter(id -> !engine.payments().pendingRefunds(id).isEmpty())
            .collect(toSet());
    return new ListedStates(replaced, new BatchReads(engine).waitingForStock(orders), unsent);
  }

  private static Html replacedBadge(PageContext context) {
    return StatusBadge.CLOSED.of(Message.REPLACED, context);
  }

  /** Returns the state alone, without marks for an amount due. */
  public Object state(PageContext context, Order order) {
    if (replaced.contains(order.id())) {
      return replacedBadge(context);
    }
    return waiting.contains(order.id())
        ? StatusBadge.NOTICE.of(Message.WAITING_FOR_STOCK, context)
        : withHolds(context, order);
  }

  /** Returns the order's state, followed by the holds that keep it from shipping. */
  private Object withHolds(PageContext context, Order order) {
    Object state =
        unsent.contains(order.id())
            ? StatusBadge.NOTICE.of(Message.REFUND_PENDING, context)
            : StatusBadge.orLabel(order.state(), context);
    return OrderStates.isOnHold(order)
        ? tag(
            "span",
            order.state() == OrderState.ON_HOLD ? null : List.of(state, " "),
            StatusBadge.orLabel(OrderState.ON_HOLD, context),
            " ",
            tag("small", String.join(", ", order.holds())))
        : state;
  }

  public Object status(PageContext context, OrderWithAccount listed) {
    return replaced.contains(listed.order().id())
        ? replacedBadge(context)
        : OrderSummary.status(context, listed, state(context, listed.order()));
  }
}
