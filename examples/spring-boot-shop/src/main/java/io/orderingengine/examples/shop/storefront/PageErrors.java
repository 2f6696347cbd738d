package io.orderingengine.examples.shop.storefront;

import io.orderingengine.examples.shop.payment.PaymentUnavailableException;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.ShopOverloadedException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.value.RejectedException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Shows failures as pages. Without this class, the starter would respond with JSON. */
@ControllerAdvice(annotations = PageController.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
final class PageErrors {
  private static final Logger LOGGER = LoggerFactory.getLogger(PageErrors.class);
  private static final int MAX_KEPT_FIELDS = 20;
  private static final int MAX_KEPT_LENGTH = 500;

  private final Problems problems;
  private final Entrance entrance;

  PageErrors(Problems problems, Entrance entrance) {
    this.entrance = entrance;
    this.problems = problems;
  }

  /** Shows a message on the page from which the request came. */
  @ExceptionHandler({
    CustomerException.class,
    RejectedException.class,
    InvalidArgumentException.class,
    PaymentUnavailableException.class
  })
  String failed(RuntimeException failure, HttpServletRequest request, RedirectAttributes next) {
    next.addFlashAttribute("problem", problems.of(failure));
    if (!request.getMethod().equals("POST")) {
      return "redirect:/store";
    }
    keepText(request, next);
    if (failure instanceof CustomerException form) {
      next.addFlashAttribute("errors", form.errors());
    }
    // A form posts to its own page, or to an action below the cart or an order.
    return "redirect:" + request.getServletPath().replaceFirst("(/cart|/orders/\\d+)/\\w+$", "$1");
  }

  /** Passes what the customer has typed to the next page, except her password. */
  static void keepText(HttpServletRequest request, RedirectAttributes next) {
    Map<String, String> typed = new HashMap<>();
    request.getParameterMap().keySet().stream()
        .filter(name -> name.matches("\\w{1,40}") && !name.equals("password"))
        .limit(MAX_KEPT_FIELDS)
        .forEach(
            name -> {
              String text = request.getParameter(name);
              typed.put(name, text.substring(0, Math.min(text.length(), MAX_KEPT_LENGTH)));
            });
    next.addFlashAttribute("typed", typed);
  }

  @ExceptionHandler
  void malformedUrl(TypeMismatchException failure, HttpServletResponse response)
      throws IOException {
    response.sendError(HttpServletResponse.SC_BAD_REQUEST);
  }

  /** Returns to the filled form if the shop is only busy. The form's key makes another try safe. */
  @ExceptionHandler({StoreException.class, OutcomeUnknownException.class})
  @Nullable String databaseFailed(
      RuntimeException failure,
      HttpServletRequest request,
      HttpServletResponse response,
      RedirectAttributes next)
      throws IOException {
    boolean isOverload =
        NestedExceptionUtils.getMostSpecificCause(failure) instanceof ShopOverloadedException;
    if (!isOverload && !(failure instanceof StoreTimeoutException)) {
      LOGGER.warn("The database has failed", failure);
      response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
      return null;
    }
    if (!isOverload) { // the engine logs an overload itself, once per minute
      LOGGER.warn("A request has timed out: {}", failure.getMessage());
    }
    if (request.getMethod().equals("POST")) {
      return failed(
          new CustomerException("We are very busy. Please try again in a few seconds."),
          request,
          next);
    }
    entrance.askToWait(request, response);
    return null;
  }
}
