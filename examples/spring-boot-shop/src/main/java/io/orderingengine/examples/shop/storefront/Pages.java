package io.orderingengine.examples.shop.storefront;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.value.RejectedException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** What all pages share: the visit, and a message on the page from which a failed request came. */
@ControllerAdvice(basePackageClasses = Pages.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
final class Pages {
  @ModelAttribute
  void prepare(HttpSession session, HttpServletResponse response, Model model) {
    Visit visit = session.getAttribute("visit") instanceof Visit known ? known : new Visit();
    session.setAttribute("visit", visit);
    model
        .addAttribute("units", visit.cart.units())
        .addAttribute("customerName", visit.customerName);
    response.setHeader("Cache-Control", "no-store"); // Back must not show an outdated total
  }

  @ExceptionHandler({
    CustomerException.class,
    RejectedException.class,
    InvalidArgumentException.class
  })
  String failed(RuntimeException failure, HttpServletRequest request, RedirectAttributes next) {
    next.addFlashAttribute("problem", Problems.of(failure));
    if (!request.getMethod().equals("POST")) {
      return "redirect:/store";
    }
    // A form posts to its own page, or to an action below the cart or an order.
    return "redirect:" + request.getServletPath().replaceFirst("(/cart|/orders/\\d+)/\\w+$", "$1");
  }
}
