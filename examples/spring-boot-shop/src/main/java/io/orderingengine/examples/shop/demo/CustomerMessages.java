package io.orderingengine.examples.shop.demo;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.examples.shop.storefront.Amounts;
import io.orderingengine.value.RejectedException;
import io.orderingengine.value.Rejection;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Turns rejections into customer-friendly messages that explain the problem and what to do next.
 * This class takes precedence over the Spring Boot starter's exception handler, whose messages are
 * meant for developers.
 */
@RestControllerAdvice(annotations = RestController.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
final class CustomerMessages {
  private final OrderingEngine engine;
  private final Amounts amounts;

  CustomerMessages(OrderingEngine engine, Amounts amounts) {
    this.amounts = amounts;
    this.engine = engine;
  }

  /**
   * Returns a message for the customer, plus the rejection's code and details for the page's
   * script.
   */
  @ExceptionHandler
  ProblemDetail rejected(RejectedException rejected) {
    ProblemDetail problem = problem(message(rejected.reason()));
    problem.setProperty("code", rejected.reason().code());
    problem.setProperty("facts", rejected.reason());
    return problem;
  }

  @ExceptionHandler
  ProblemDetail declined(CustomerController.CardDeclinedException declined) {
    ProblemDetail problem =
        problem(
            "Your card was declined. We keep your order: pay it with another card, or cancel it.");
    problem.setProperty("code", "CARD_DECLINED");
    return problem;
  }

  private static ProblemDetail problem(String message) {
    return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, message);
  }

  /**
   * Returns the message to show the customer for a rejection. Most messages depend only on the
   * rejection code, but some include amounts from the rejection.
   */
  private String message(Rejection reason) {
    if (reason instanceof OutOfStock stock) {
      return stock.available() == 0
          ? "%s is sold out. Remove it from your basket.".formatted(name(stock.optionId()))
          : "We have only %d × %s left. Remove %d from your basket."
              .formatted(
                  stock.available(), name(stock.optionId()), stock.requested() - stock.available());
    }
    if (reason instanceof InsufficientBalance points) {
      return "You need %s more in points. Add some, or pay the rest by card."
          .formatted(amounts.format(points.required().minus(points.available())));
    }
    if (reason instanceof BelowMinimumOrder order) {
      return "Your coupon needs an order of %s or more. Add something for %s, or untick it."
          .formatted(
              amounts.format(order.minimum()),
              amounts.format(order.minimum().minus(order.total())));
    }
    return switch (reason.code()) {
      case "COUPON_SOLD_OUT" -> "All coupons are gone. You can still order without one.";
      case "COUPON_ALREADY_ISSUED" ->
          "You already got this coupon. If you have not used it, it is in your basket.";
      case "COUPON_ALREADY_USED", "COUPON_EXPIRED" ->
          "Your coupon is no longer valid. Order without it.";
      case "PAYMENT_AMOUNT_CHANGED" ->
          "Prices have changed, and you have paid nothing. Look at the new total, and pay again if you agree.";
      case "USER_NOT_FOUND" -> "The shop was restarted. Reload the page to go on.";
      default -> "That did not work, and nothing was changed. Reload the page, and try again.";
    };
  }

  private String name(ProductOptionId id) {
    ProductOption option = engine.catalog().findOption(id).orElseThrow();
    return engine.catalog().find(option.productId()).orElseThrow().name() + ", " + option.value();
  }
}
