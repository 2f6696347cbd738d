package io.orderingengine.examples.shop;

import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Quote;
import io.orderingengine.value.RejectedException;
import io.orderingengine.value.Rejection;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Tells the storefront's customers why a request failed, on the page from which it came. */
@ControllerAdvice(assignableTypes = {CartController.class, OrderController.class})
@Order(Ordered.HIGHEST_PRECEDENCE)
final class StoreMessages {
  /** Keeps Back from showing an outdated cart or payment page. */
  @ModelAttribute
  void forbidCaching(HttpServletResponse response) {
    response.setHeader("Cache-Control", "no-store");
  }

  @ExceptionHandler
  String rejected(RejectedException rejected, HttpServletRequest request, RedirectAttributes next) {
    next.addFlashAttribute("problem", "Nothing was changed. " + text(rejected.reason(), "An item"));
    return back(request);
  }

  @ExceptionHandler(InvalidArgumentException.class)
  String invalid(HttpServletRequest request, RedirectAttributes next) {
    next.addFlashAttribute("problem", "Nothing was changed. A field is empty or too long.");
    return back(request);
  }

  private static String back(HttpServletRequest request) {
    boolean isOrder = request.getServletPath().startsWith("/store/orders");
    return isOrder ? "redirect:/store/orders" : "redirect:/store";
  }

  /** Returns a field's text, which must not be blank. */
  static String required(@Nullable String text) {
    if (text == null || text.isBlank()) {
      throw new InvalidArgumentException("text", text, "must not be blank");
    }
    return text.strip();
  }

  /** Returns a sentence for each problem of a quote. */
  static List<String> problems(Quote quote) {
    return quote.problems().stream().map(problem -> text(problem, item(problem, quote))).toList();
  }

  private static String item(Rejection problem, Quote quote) {
    return quote.lines().stream()
        .filter(
            line ->
                (problem instanceof OutOfStock out && out.optionId().equals(line.optionId()))
                    || (problem instanceof NotForSale off
                        && off.optionId().equals(line.optionId())))
        .map(line -> String.valueOf(line.name()))
        .findFirst()
        .orElse("An item");
  }

  private static String text(Rejection reason, String item) {
    if (reason instanceof OutOfStock stock) {
      return "%s has only %s left.".formatted(item, stock.available());
    }
    if (reason instanceof BelowMinimumOrder order) {
      return "Your code needs an order of " + CustomerMessages.dollars(order.minimum()) + ".";
    }
    return switch (reason.code()) {
      case "NOT_FOR_SALE" -> item + " is no longer for sale.";
      case "COUPON_SOLD_OUT", "COUPON_NOT_OPEN", "COUPON_EXPIRED", "COUPON_ALREADY_USED" ->
          "Your code is no longer valid. Remove it to go on.";
      case "COUPON_NOT_APPLICABLE" ->
          "Your code is for other products. Add one of them, or remove the code.";
      case "INSUFFICIENT_BALANCE" -> "You do not have enough points.";
      case "PAYMENT_AMOUNT_CHANGED", "KEY_REUSED" -> "Your cart has changed. Check its total.";
      case "NOT_REPLACEABLE", "ALREADY_REPLACED" -> "This order can no longer be changed.";
      case "TOO_MANY_REPLACEMENTS" -> "Pay or cancel your unpaid order in My orders first.";
      case "NOT_CANCELLABLE", "ALREADY_SHIPPED" -> "This order can no longer be cancelled.";
      default -> "Check this page, and try again.";
    };
  }
}
