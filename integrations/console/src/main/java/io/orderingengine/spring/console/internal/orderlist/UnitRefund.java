package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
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
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The units that the bulk action "Refund only these units" takes off each order.
 *
 * <p>The form carries each order's units and fee, as in {@code 0u2-1s1-f490}: two unshipped units
 * of the first option, one shipped unit of the second, and a fee of 490. A repeated batch therefore
 * sends the same commands, although the orders no longer have those units.
 */
record UnitRefund(List<ProductOptionId> options, boolean includesShipped) {
  static final String SCOPE = "units";
  static final String ALL = "all";
  static final String OPTIONS = "options";

  private static final Pattern UNITS = Pattern.compile("(\\d{1,6})([us])(\\d{1,9})");
  private static final Pattern FEE = Pattern.compile("f\\d{1,18}");

  static UnitRefund of(List<ProductOptionId> options, PageContext context) {
    return switch (context.parameter(SCOPE)) {
      case "" -> new UnitRefund(options, false);
      case ALL -> new UnitRefund(options, true);
      default -> throw damaged(context);
    };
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
        SCOPE,
        includesShipped ? ALL : "");
  }

  List<OptionUnits> unitsOf(Order order) {
    return order.status() == OrderStatus.CANCELLED
        ? List.of()
        : OptionUnits.remaining(order)
            .filter(units -> options.contains(units.first().optionId()))
            .filter(units -> includesShipped || units.origin() == Origin.NEVER_SHIPPED)
            .toList();
  }

  /** Returns whether nothing has shipped, and nothing will be left to ship. */
  boolean endsDelivery(Order order) {
    return !OrderStates.hasShippedUnits(order)
        && OptionUnits.toShip(order).allMatch(units -> options.contains(units.first().optionId()));
  }

  String encode(Order order, Money fee) {
    return unitsOf(order).stream()
            .map(
                units ->
                    options.indexOf(units.first().optionId())
                        + (units.origin() == Origin.NEVER_SHIPPED ? "u" : "s")
                        + units.count())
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
                    restocks(context),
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
