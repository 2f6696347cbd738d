package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import java.util.List;
import java.util.stream.Collectors;

/** Describes an order's items, so that an exchange looks like neither a refund nor a free item. */
record DisplayedItems(Order order, List<Exchange> exchanges) {
  /** Reads the exchanges only if the order can have any, because lists show many orders. */
  static DisplayedItems of(OrderingEngine engine, Order order) {
    boolean mayBeExchanged =
        order.items().stream().anyMatch(item -> !item.unitPrice().isPositive())
            && order.items().stream().anyMatch(item -> item.refunded() > 0);
    return new DisplayedItems(
        order, mayBeExchanged ? engine.orders().exchanges(order.id()) : List.of());
  }

  /** Lists the ordered units, with replacements in place of the exchanged units. */
  String summary() {
    return order.items().stream()
        .filter(item -> item.quantity() > exchangedUnits(item))
        .map(item -> (item.quantity() - exchangedUnits(item)) + " × " + OrderDetails.name(item))
        .collect(Collectors.joining(", "));
  }

  long exchangedUnits(OrderItem item) {
    return exchanges.stream()
        .filter(exchange -> exchange.returnedItemId() == item.id())
        .mapToLong(Exchange::quantity)
        .sum();
  }

  /** Returns the unit price, or a text with the value of a replacement. */
  Object price(OrderItem item, PageContext context) {
    return exchanges.stream()
        .filter(exchange -> exchange.replacementItemId() == item.id())
        .findAny()
        .<Object>map(
            exchange -> context.translate(Message.REPLACEMENT, context.format(exchange.value())))
        .orElse(item.unitPrice());
  }
}
