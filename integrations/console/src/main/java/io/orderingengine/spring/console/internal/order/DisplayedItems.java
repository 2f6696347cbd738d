package io.orderingengine.spring.console.internal.order;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.spring.console.internal.fallback.TolerantReads;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes an order's items, so that an exchange looks like neither a refund nor a free item. */
public record DisplayedItems(Order order, List<Exchange> exchanges) {
  public static DisplayedItems of(OrderingEngine engine, Order order) {
    return new DisplayedItems(order, new TolerantReads(engine).exchanges(order));
  }

  /** Lists the ordered units, with replacements in place of the exchanged units. */
  public String summary() {
    return order.items().stream()
        .filter(item -> item.quantity() > exchangedUnits(item))
        .map(item -> (item.quantity() - exchangedUnits(item)) + " × " + Names.of(item))
        .collect(Collectors.joining(", "));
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

  /** Returns the price of a form's row, or a list if the row has several items. */
  public Object prices(OptionUnits units, PageContext context) {
    List<Object> prices =
        units.items().stream()
            .filter(item -> units.count(item) > 0)
            .map(item -> price(item, context))
            .toList();
    return prices.size() == 1
        ? prices.get(0)
        : tag(
            "div",
            prices.stream()
                .map(
                    price ->
                        tag("div", price instanceof Money money ? context.format(money) : price))
                .toList());
  }

  /** Returns the unit price, or a text with the value of a replacement. */
  private Object price(OrderItem item, PageContext context) {
    return exchanges.stream()
        .filter(exchange -> exchange.replacementItemId() == item.id())
        .findAny()
        .<Object>map(
            exchange -> context.translate(Message.REPLACEMENT, context.format(exchange.value())))
        .orElse(item.unitPrice());
  }
}
