package io.orderingengine.examples.shop.storefront;

import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.order.Quote;
import io.orderingengine.order.QuoteLine;
import io.orderingengine.value.RejectedException;
import io.orderingengine.value.Rejection;
import java.util.List;

/** Words for customers. A rejection's own message is written for developers. */
final class Problems {
  private Problems() {}

  static List<String> of(Quote quote) {
    return quote.problems().stream().map(problem -> text(problem, quote.lines())).toList();
  }

  static String of(RuntimeException failure) {
    if (failure instanceof RejectedException rejected) {
      return "Nothing was changed. " + text(rejected.reason(), List.of());
    }
    return failure instanceof CustomerException
        ? String.valueOf(failure.getMessage())
        : "Nothing was changed. A field is empty or too long.";
  }

  private static String text(Rejection reason, List<QuoteLine> lines) {
    if (reason instanceof OutOfStock stock) {
      return "%s has only %s left.".formatted(name(stock.optionId(), lines), stock.available());
    }
    if (reason instanceof NotForSale item) {
      return name(item.optionId(), lines) + " is no longer for sale.";
    }
    if (reason instanceof BelowMinimumOrder order) {
      return "Your code needs an order of " + Pricing.dollars(order.minimum()) + ".";
    }
    return switch (reason.code()) {
      case "COUPON_SOLD_OUT", "COUPON_NOT_OPEN", "COUPON_EXPIRED", "COUPON_ALREADY_USED" ->
          "Your code is no longer valid. Remove it to go on.";
      case "COUPON_NOT_APPLICABLE" ->
          "Your code is for other products. Add one of them, or remove the code.";
      case "INSUFFICIENT_BALANCE" -> "You do not have enough points.";
      case "PAYMENT_AMOUNT_CHANGED" -> "Your cart has changed. Check its total.";
      case "NOT_REPLACEABLE", "ALREADY_REPLACED" -> "This order can no longer be changed.";
      case "TOO_MANY_REPLACEMENTS" -> "Pay or cancel your unpaid order in My orders first.";
      case "NOT_CANCELLABLE", "ALREADY_SHIPPED" -> "This order can no longer be cancelled.";
      default -> "Check this page, and try again.";
    };
  }

  private static String name(ProductOptionId option, List<QuoteLine> lines) {
    return lines.stream()
        .filter(line -> line.optionId().equals(option))
        .findFirst()
        .map(line -> String.valueOf(line.name()))
        .orElse("An item");
  }
}
