package io.orderingengine.examples.shop.storefront;

import io.orderingengine.examples.shop.payment.PaymentUnavailableException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.Optional;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;
import org.springframework.web.servlet.view.RedirectView;

/** "My orders", and an order's page, from which the customer pays. */
@PageController
@RequestMapping("/store/orders")
final class OrderController {
  private static final String ORDER = "redirect:/store/orders/{id}";

  private final MyOrders orders;
  private final CardPayments cards;
  private final Visit visit;
  private final Problems problems;
  private final Forms forms;
  private final StoreCredit credit;

  OrderController(
      MyOrders orders,
      CardPayments cards,
      Visit visit,
      Problems problems,
      Forms forms,
      StoreCredit credit) {
    this.orders = orders;
    this.cards = cards;
    this.visit = visit;
    this.problems = problems;
    this.forms = forms;
    this.credit = credit;
  }

  @GetMapping
  String list(
      @RequestParam(defaultValue = "false") boolean cancelled,
      @RequestParam Optional<PageRequest> from,
      Model model) {
    Page<OrderDetails> page =
        orders.page(visit.users(), cancelled, from.map(PageRequest::after).orElse(null));
    model.addAttribute("orders", page.items()).addAttribute("cancelled", cancelled);
    model.addAttribute("older", page.next().map(PageRequest::token).orElse(null));
    return "orders";
  }

  /**
   * Shows an order. The provider sends the customer back to this page, and her bank's app may open
   * it without her cookies. An order that does not exist gets the same answer as somebody else's.
   */
  @GetMapping({"/{id}", "/{id}/"})
  String show(@PathVariable OrderId id, Model model, HttpServletResponse response) {
    Order order = orders.findIfOwn(visit.users(), id).orElse(null);
    if (order == null) {
      response.setStatus(HttpServletResponse.SC_NOT_FOUND);
      return "order-elsewhere";
    }
    try {
      model.addAttribute("isUnderWay", cards.isUnderWay(order));
      visit.cart(); // empties the cart if the customer has finished the payment page
    } catch (PaymentUnavailableException failure) {
      model.addAttribute("problem", problems.of(failure));
    }
    OrderDetails details = orders.details(order); // includes a payment that was reported just now
    model.addAttribute("details", details).addAttribute("contact", Contact.of(details.metadata()));
    model.addAttribute("money", orders.payments(order));
    return "order";
  }

  /**
   * Some providers and banks send her back with a form. Her browser leaves out the cookies there,
   * but sends them after this redirect. Starting a session here would replace hers.
   */
  @PostMapping({"/{id}", "/{id}/"})
  RedirectView returnByForm(@PathVariable OrderId id) {
    var page = new RedirectView("/store/orders/" + id);
    page.setStatusCode(HttpStatus.SEE_OTHER);
    return page;
  }

  @PostMapping("/{id}/pay")
  RedirectView pay(@PathVariable OrderId id) {
    var page = new RedirectView(cards.page(find(id)).orElse("/store/orders/" + id));
    page.setExpandUriTemplateVariables(false); // the provider's URL is no template
    return page;
  }

  @PostMapping("/{id}/points")
  String payWithCredit(@PathVariable OrderId id) {
    if (!cards.isUnderWay(find(id))) {
      credit.pay(find(id));
    }
    return ORDER;
  }

  @PostMapping("/{id}/cancel")
  String cancel(@PathVariable OrderId id) {
    orders.cancel(find(id));
    return ORDER;
  }

  /** Gives up a change that the customer or the staff have made, and that is not paid. */
  @PostMapping("/{id}/keep")
  String dropEdit(@PathVariable OrderId id) {
    orders.dropEdit(find(id));
    return ORDER;
  }

  @PostMapping("/{id}/address")
  String changeAddress(
      @PathVariable OrderId id, @RequestParam Map<String, String> fields, RedirectAttributes next) {
    Order order = find(id);
    Contact contact = Contact.of(fields);
    if (Contact.of(orders.details(order).metadata()).outdates(fields)) {
      // The form starts again with the stored address, and not with the old one.
      next.addFlashAttribute("problem", Contact.OUTDATED);
      return ORDER;
    }
    forms.check(contact);
    orders.changeAddress(order, contact);
    visit.dropDraft();
    return ORDER;
  }

  private Order find(OrderId id) {
    return orders.find(visit.users(), id);
  }
}
