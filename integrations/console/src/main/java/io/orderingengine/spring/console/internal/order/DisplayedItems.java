package io.orderingengine.spring.console.internal.order;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes an order's items, so that an exchange looks like neither a refund nor a free item. */
public record DisplayedItems(Order order, List<Exchange> exchanges) {
  public static DisplayedItems of(OrderingEngine engine, Order order) {
    return of(engine, List.of(order)).apply(order);
  }

  /** Returns the items of each of these orders. Reads all exchanges with at most one call. */
  public static Function<Order, DisplayedItems> of(OrderingEngine engine, List<Order> orders) {
    List<OrderId> ids =
        orders.stream().filter(DisplayedItems::mayBeExchanged).map(Order::id).toList();
    Map<OrderId, OrderDetails> details = ids.isEmpty() ? Map.of() : engine.orders().details(ids);
    return order -> {
      OrderDetails own = details.get(order.id());
      return new DisplayedItems(order, own == null ? List.of() : own.exchanges());
    };
  }

  private static boolean mayBeExchanged(Order order) {
    return order.items().stream().anyMatch(item -> !item.unitPrice().isPositive())
        && order.items().stream().anyMatch(item -> item.refunded() > 0);
  }

  /** Lists the ordered units, with replacements in place of the exchanged units. */
  public String summary() {
    return order.items().stream()
        .filter(item -> item.quantity() > exchangedUnits(item))
        .map(item -> (item.quantity() - exchangedUnits(item)) + " × " + Names.of(item))
        .collect(Collectors.joining(", "));
  }

  /** Adds what is left, if some units were removed or returned. */
  public Object summaryAndRest(PageContext context) {
    String rest = remaining(order);
    return rest.isEmpty() || rest.equals(summary())
        ? summary()
        : Html.tag(
            "span",
            summary(),
            Html.tag("div", Html.tag("small", context.translate(Message.ITEMS_NOW, rest))));
  }

  /** Lists the units that were neither refunded nor exchanged. */
  public static String remaining(Order order) {
    return order.items().stream()
        .filter(item -> item.quantity() > item.refunded())
        .map(item -> (item.quantity() - item.refunded()) + " × " + Names.of(item))
        .collect(Collectors.joining(", "));
  }

  /** Returns the item whose units a replacement stands for; empty for an item that was ordered. */
  public Optional<OrderItem> replacedBy(OrderItem item) {
    return exchanges.stream()
        .filter(exchange -> exchange.replacementItemId() == item.id())
        .findAny()
        .flatMap(exchange -> item(exchange.returnedItemId()));
  }

  public String nameOf(long itemId) {
    return item(itemId).map(Names::of).orElse("");
  }

  private Optional<OrderItem> item(long id) {
    return order.items().stream().filter(item -> item.id() == id).findAny();
  }

  public long exchangedUnits(OrderItem item) {
    return exchanges.stream()
        .filter(exchange -> exchange.returnedItemId() == item.id())
        .mapToLong(Exchange::quantity)
        .sum();
  }

  /** Describes the price of each item that has units left. */
  public List<String> prices(List<OrderItem> items, PageContext context) {
    return items.stream()
        .filter(item -> item.quantity() > item.refunded())
        .map(item -> price(item, context))
        .toList();
  }

  private String price(OrderItem item, PageContext context) {
    return exchanges.stream()
        .filter(exchange -> exchange.replacementItemId() == item.id())
        .findAny()
        .map(exchange -> context.translate(Message.REPLACEMENT, context.format(exchange.value())))
        .orElseGet(() -> context.translate(Message.EACH, context.format(item.unitPrice())));
  }
}
