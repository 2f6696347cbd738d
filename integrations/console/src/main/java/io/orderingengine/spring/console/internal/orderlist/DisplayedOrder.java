package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The id, version and refund amount of an order, as displayed on a bulk action's confirmation page.
 * A list of these records is encoded into one form field, using only characters that need no URL
 * encoding.
 *
 * @param refund the amount that the action refunds to the customer
 * @param units what a {@link UnitRefund} takes off the order, or a shipment's {@link ParcelMark};
 *     empty for other actions
 */
public record DisplayedOrder(OrderId id, long version, Money refund, String units) {
  public DisplayedOrder(OrderId id, long version, Money refund) {
    this(id, version, refund, "");
  }

  static DisplayedOrder of(Order order, Money refund) {
    return new DisplayedOrder(order.id(), order.version(), refund);
  }

  /** Returns whether refunding an amount would forgive a debt, and the operator may not do that. */
  boolean isRestrictedWaiver(OrderingEngine engine, PageContext context) {
    return context.rules().restrictsWaivers()
        && engine.orders().find(id).filter(OrderStates::wouldWaive).isPresent();
  }

  static Money sum(Collection<DisplayedOrder> orders) {
    return orders.stream().map(DisplayedOrder::refund).reduce(Money.ZERO, Money::plus);
  }

  public static String encode(List<DisplayedOrder> orders) {
    return orders.stream()
        .map(
            order ->
                order.id
                    + "."
                    + order.version
                    + "."
                    + order.refund.amount()
                    + (order.units.isEmpty() ? "" : "." + order.units))
        .collect(Collectors.joining("_"));
  }

  static List<DisplayedOrder> decode(PageContext context, String field) {
    String text = context.parameter(field);
    return text.isEmpty()
        ? List.of()
        : Stream.of(text.split("_", -1)).map(entry -> entry(context, entry)).toList();
  }

  private static DisplayedOrder entry(PageContext context, String text) {
    try {
      String[] parts = text.split("\\.", 4);
      long[] numbers = Stream.of(parts).limit(3).mapToLong(Long::parseLong).toArray();
      if (numbers.length == 3 && numbers[0] > 0 && numbers[1] > 0 && numbers[2] >= 0) {
        return new DisplayedOrder(
            OrderId.of(numbers[0]),
            numbers[1],
            Money.of(numbers[2]),
            parts.length > 3 ? parts[3] : "");
      }
    } catch (NumberFormatException damaged) {
      // Falls through to the InvalidInputException below.
    }
    throw new InvalidInputException(context.translate(Message.DAMAGED_FORM));
  }
}
