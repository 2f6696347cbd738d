package io.orderingengine.spring.console.internal.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.ReturnedItem.Origin;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An order's shipped or unshipped units of one option: one row of a form. After an exchange,
 * several items can have the same option, and the engine chooses among them.
 */
public record OptionUnits(List<OrderItem> items, Origin origin) {
  /** Returns all rows, including empty rows, which a repeated form may still name. */
  public static Stream<OptionUnits> all(Order order) {
    return order.items().stream()
        .collect(
            Collectors.groupingBy(OrderItem::optionId, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(items -> Stream.of(Origin.values()).map(origin -> new OptionUnits(items, origin)));
  }

  public static Stream<OptionUnits> remaining(Order order) {
    return all(order).filter(units -> units.count() > 0);
  }

  public static Stream<OptionUnits> toShip(Order order) {
    return remaining(order).filter(units -> units.origin == Origin.NEVER_SHIPPED);
  }

  /** Describes the units that are left to ship, one option per element. */
  public static List<String> linesToShip(Order order) {
    return toShip(order).map(units -> units.count() + " × " + units.name()).toList();
  }

  /** Returns the item whose id names the row's fields. */
  public OrderItem first() {
    return items.get(0);
  }

  public long count() {
    return items.stream().mapToLong(this::count).sum();
  }

  /** Returns how many of these unshipped units do not wait for stock. */
  public long ready(Map<ProductOptionId, Long> waiting) {
    return Math.max(0, count() - waiting.getOrDefault(first().optionId(), 0L));
  }

  long count(OrderItem item) {
    return origin == Origin.NEVER_SHIPPED
        ? item.toShip()
        : item.quantity() - item.refunded() - item.toShip();
  }

  public String name() {
    return Names.of(first());
  }

  public String label(PageContext context) {
    return context.translate(
        origin == Origin.FROM_CUSTOMER ? Message.ITEM_SHIPPED : Message.ITEM_NOT_SHIPPED, name());
  }

  public String field() {
    return field(first());
  }

  private String field(OrderItem item) {
    return (origin == Origin.FROM_CUSTOMER ? "shipped-" : "unshipped-") + item.id();
  }

  public Html input(LocalizedHtml html) {
    return html.units(field(), label(html.context()), 0, count());
  }

  /** Returns the entered units. A script may name any item of the option. */
  public Optional<ReturnedItem> entered(PageContext context) {
    long units = items.stream().mapToLong(item -> context.quantityOrZero(field(item))).sum();
    return units == 0
        ? Optional.empty()
        : Optional.of(returned(units, RestockField.isChosen(context)));
  }

  public ReturnedItem returned(long units, boolean restocked) {
    return new ReturnedItem(first().optionId(), units, restocked, Money.ZERO, origin);
  }
}
