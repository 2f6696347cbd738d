package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.ReturnedItem.Origin;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The units that the bulk action "Refund only these units" takes off each order.
 *
 * <p>The form carries each order's units and fee, as in {@code 0u2-1s1-f490}: two unshipped units
 * of the first option, one shipped unit of the second, and a fee of 490. A repeated batch therefore
 * sends the same commands, although the orders no longer have those units.
 *
 * @param missing each option's missing units by order; empty unless {@link #withMissing} has read
 *     them
 */
record UnitRefund(
    List<ProductOptionId> options,
    UnitScope scope,
    Map<ProductOptionId, Map<OrderId, Long>> missing) {
  static final String OPTIONS = "options";

  private static final Pattern UNITS = Pattern.compile("(\\d{1,6})([us])(\\d{1,9})");
  private static final Pattern FEE = Pattern.compile("f\\d{1,18}");

  static UnitRefund of(List<ProductOptionId> options, PageContext context) {
    return new UnitRefund(options, UnitScope.of(context), Map.of());
  }

  /** Returns a copy with the units that are missing now, if the scope takes only those. */
  UnitRefund withMissing(OrderingEngine engine) {
    if (scope != UnitScope.MISSING) {
      return this;
    }

    Map<ProductOptionId, Map<OrderId, Long>> found = new HashMap<>();
    options.forEach(option -> found.put(option, engine.orders().missingUnits(option)));
    return new UnitRefund(options, scope, found);
  }

  /** Returns the orders with missing units. */
  Set<OrderId> shortOrders() {
    return missing.values().stream()
        .flatMap(units -> units.keySet().stream())
        .collect(Collectors.toSet());
  }

  /** Returns the most units that the scope takes of an order's option. */
  long limit(OrderId order, ProductOptionId option) {
    return scope == UnitScope.MISSING
        ? missing.getOrDefault(option, Map.of()).getOrDefault(order, 0L)
        : Long.MAX_VALUE;
  }

  long count(Order order, OptionUnits units) {
    return Math.min(units.count(), limit(order.id(), units.first().optionId()));
  }

  /** Reads the options that the review has used, because a product can gain options. */
  static UnitRefund submitted(PageContext context) {
    List<String> ids = List.of(context.parameter(OPTIONS).split("_", -1));
    if (!ids.stream().allMatch(id -> id.matches("[1-9]\\d{0,17}"))) {
      throw damaged(context);
    }
    return of(ids.stream().map(id -> ProductOptionId.of(Long.parseLong(id))).toList(), context);
  }

  /** Returns the form's fields that {@link #submitted} reads. */
  Map<String, String> fields() {
    return Map.of(
        OPTIONS,
        options.stream().map(String::valueOf).collect(Collectors.joining("_")),
        UnitScope.FIELD,
        scope.code);
  }

  List<OptionUnits> unitsOf(Order order) {
    return order.status() == OrderStatus.CANCELLED
        ? List.of()
        : OptionUnits.remaining(order)
            .filter(units -> options.contains(units.first().optionId()))
            .filter(units -> scope == UnitScope.ALL || units.origin() == Origin.NEVER_SHIPPED)
            .filter(units -> count(order, units) > 0)
            .toList();
  }

  /** Returns whether nothing has shipped, and nothing will be left to ship. */
  boolean endsDelivery(Order order) {
    return !OrderStates.hasShippedUnits(order)
        && OptionUnits.toShip(order)
            .allMatch(
                units ->
                    options.contains(units.first().optionId())
                        && count(order, units) == units.count());
  }

  String encode(Order order, Money fee) {
    return unitsOf(order).stream()
            .map(
                units ->
                    options.indexOf(units.first().optionId())
                        + (units.origin() == Origin.NEVER_SHIPPED ? "u" : "s")
                        + count(order, units))
            .collect(Collectors.joining("-"))
        + (fee.isPositive() ? "-f" + fee.amount() : "");
  }

  NewRefund decode(DisplayedOrder order, PageContext context) {
    NewRefund refund = NewRefund.empty();
    for (String part : order.units().split("-", -1)) {
      Matcher units = UNITS.matcher(part);
      if (units.matches() && Integer.parseInt(units.group(1)) < options.size()) {
        refund =
            refund.item(
                new ReturnedItem(
                    options.get(Integer.parseInt(units.group(1))),
                    Long.parseLong(units.group(3)),
                    scope == UnitScope.MISSING || restocks(context),
                    Money.ZERO,
                    units.group(2).equals("u") ? Origin.NEVER_SHIPPED : Origin.FROM_CUSTOMER));
      } else if (FEE.matcher(part).matches() && !refund.items().isEmpty()) {
        refund = refund.fee(Money.of(Long.parseLong(part.substring(1))));
      } else {
        throw damaged(context);
      }
    }
    return refund;
  }

  /** Returns false by default, because withdrawn and recalled units must not be sold again. */
  static boolean restocks(PageContext context) {
    return !context.parameter(RestockField.FIELD).isEmpty() && RestockField.isChosen(context);
  }

  private static InvalidInputException damaged(PageContext context) {
    return new InvalidInputException(context.translate(Message.DAMAGED_FORM));
  }
}
