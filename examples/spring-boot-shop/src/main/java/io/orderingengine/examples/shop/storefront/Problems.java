package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.examples.shop.payment.PaymentUnavailableException;
import io.orderingengine.order.NotEditable;
import io.orderingengine.order.Quote;
import io.orderingengine.value.RejectedException;
import io.orderingengine.value.Rejection;
import java.util.List;
import org.springframework.stereotype.Component;

/** Words for customers. A rejection's own message is written for developers. */
@Component
final class Problems {
  private final Catalog catalog;
  private final Amounts amounts;

  Problems(OrderingEngine engine, Amounts amounts) {
    this.catalog = engine.catalog();
    this.amounts = amounts;
  }

  /** Leaves out the problems of codes, which stand beside those codes. */
  List<String> of(Quote quote) {
    return quote.problems().stream()
        .filter(
            problem -> quote.coupons().stream().noneMatch(code -> problem.equals(code.problem())))
        .map(this::text)
        .toList();
  }

  String of(RuntimeException failure) {
    if (failure instanceof RejectedException rejected) {
      return "Nothing was changed. " + text(rejected.reason());
    }
    if (failure instanceof PaymentUnavailableException) {
      return "Our payment provider is not available. Try again in a few minutes.";
    }
    return failure instanceof CustomerException
        ? String.valueOf(failure.getMessage())
        : "Nothing was changed. Check what you have entered.";
  }

  /** Explains why an order cannot get other items. */
  String ofEdit(Rejection reason) {
    if (reason instanceof NotEditable edit && edit.cause() == NotEditable.Cause.NO_UNITS_LEFT) {
      return "To remove everything, cancel the order. We then also refund the delivery.";
    }
    return switch (reason.code()) {
      case "NOT_EDITABLE", "UPGRADE_NOT_FINISHED" -> "This order cannot be changed now.";
      case "PAYMENT_AMOUNT_CHANGED" -> "A price has changed. Check your change again.";
      default -> text(reason).replace(" Remove it from your cart.", "");
    };
  }

  String text(Rejection reason) {
    if (reason instanceof OutOfStock stock) {
      String item = name(stock.optionId());
      return stock.available() == 0
          ? item + " is sold out. Remove it from your cart."
          : "We have only %s of %s left. Order fewer.".formatted(stock.available(), item);
    }
    if (reason instanceof NotForSale item) {
      return name(item.optionId()) + " is no longer for sale. Remove it from your cart.";
    }
    if (reason instanceof BelowMinimumOrder order) {
      return "Your code needs an order of " + amounts.format(order.minimum()) + ".";
    }
    return switch (reason.code()) {
      case "COUPON_SOLD_OUT", "COUPON_NOT_OPEN", "COUPON_EXPIRED" ->
          "Your code is no longer valid. Remove it to go on.";
      case "COUPON_NOT_STACKABLE" ->
          "This code cannot be combined with another of yours. Remove one.";
      case "COUPON_ALREADY_USED" -> "You have used this code already. Remove it to go on.";
      case "COUPON_NOT_APPLICABLE" ->
          "Your code is for other products. Add one of them, or remove the code.";
      case "CUSTOMER_LIMIT_REACHED" ->
          "An item has a limit per customer. Order fewer, or cancel an unpaid order in My orders.";
      case "INSUFFICIENT_BALANCE" -> "You do not have enough store credit.";
      case "PAYMENT_AMOUNT_CHANGED" -> "Your cart has changed. Check its total.";
      case "NOT_REPLACEABLE", "ALREADY_REPLACED" -> "This order can no longer be changed.";
      case "TOO_MANY_REPLACEMENTS" -> "Pay or cancel your unpaid order in My orders first.";
      case "TOO_MANY_CHANGES" -> "This order was changed too often. Contact us to change it again.";
      case "NOT_CANCELLABLE", "ALREADY_SHIPPED" -> "This order can no longer be cancelled.";
      default -> "Check this page, and try again.";
    };
  }

  private String name(ProductOptionId id) {
    return catalog
        .findOption(id)
        .flatMap(
            option ->
                catalog
                    .find(option.productId())
                    .map(
                        product ->
                            product.options().size() == 1
                                ? product.name()
                                : product.name() + ", " + option.value()))
        .orElse("An item");
  }
}
