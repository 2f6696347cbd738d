package io.orderingengine.examples.shop.storefront;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.SessionAttribute;
import org.springframework.web.server.ResponseStatusException;

/** "My orders", and an order's page, which is the payment page while the order is unpaid. */
@Controller
@RequestMapping("/store/orders")
final class OrderController {
  private static final String ORDER = "redirect:/store/orders/{id}";

  private final MyOrders orders;
  private final Carts carts;

  OrderController(MyOrders orders, Carts carts) {
    this.orders = orders;
    this.carts = carts;
  }

  @GetMapping
  String list(
      @SessionAttribute Visit visit,
      @RequestParam(defaultValue = "false") boolean cancelled,
      @RequestParam Optional<String> from,
      Model model) {
    UserId user = visit.user();
    if (user != null) {
      PageRequest request = from.map(PageRequest::of).orElse(MyOrders.FIRST_PAGE);
      Page<MyOrders.Entry> page = orders.page(user, cancelled, request);
      model.addAttribute("entries", page.items()).addAttribute("user", user);
      model.addAttribute("older", page.next().map(PageRequest::token).orElse(null));
    }
    model.addAttribute("cancelled", cancelled);
    return "orders";
  }

  @GetMapping("/{id}")
  String show(@SessionAttribute Visit visit, @PathVariable OrderId id, Model model) {
    Order order = find(visit, id);

    model.addAttribute("entry", orders.entries(order.userId(), List.of(order)).get(0));
    model.addAttribute("creditNotes", orders.creditNotes(order));
    model.addAttribute("tax", orders.tax(order)); // read later, so that it covers every note
    model.addAttribute("points", orders.points(order.userId()));
    model.addAttribute("units", carts.refresh(visit).units());
    return "order";
  }

  @PostMapping("/{id}/card")
  String payByCard(
      @SessionAttribute Visit visit, @PathVariable OrderId id, @RequestParam String card) {
    orders.payByCard(find(visit, id), card);
    return ORDER;
  }

  @PostMapping("/{id}/points")
  String payWithPoints(@SessionAttribute Visit visit, @PathVariable OrderId id) {
    orders.payWithPoints(find(visit, id));
    return ORDER;
  }

  @PostMapping("/{id}/cancel")
  String cancel(@SessionAttribute Visit visit, @PathVariable OrderId id) {
    orders.cancel(find(visit, id));
    return ORDER;
  }

  @PostMapping("/{id}/address")
  String changeAddress(
      @SessionAttribute Visit visit,
      @PathVariable OrderId id,
      @RequestParam Map<String, String> fields) {
    orders.changeAddress(find(visit, id), Address.of(fields));
    return ORDER;
  }

  @PostMapping("/{id}/change")
  String changeItems(@SessionAttribute Visit visit, @PathVariable OrderId id) {
    carts.startChange(visit, find(visit, id));
    return "redirect:/store/cart";
  }

  /** Finds an order of the customer, or one that this visit has placed as a guest. */
  private Order find(Visit visit, OrderId id) {
    return Stream.of(visit.customer, visit.guest)
        .filter(Objects::nonNull)
        .flatMap(user -> orders.find(user, id).stream())
        .findFirst()
        .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
  }
}
