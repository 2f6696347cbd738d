package io.orderingengine.examples.shop.demo;

import io.orderingengine.examples.shop.demo.FakeProvider.Payment;
import io.orderingengine.examples.shop.demo.FakeProvider.Status;
import io.orderingengine.examples.shop.storefront.CustomerException;
import io.orderingengine.examples.shop.storefront.MyOrders;
import io.orderingengine.examples.shop.storefront.PageController;
import io.orderingengine.examples.shop.storefront.Visit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;

/** The pages and forms that the demo adds to the storefront. */
@PageController
final class DemoPagesController {
  private static final int MAX_ENGRAVING = 30;
  private static final String DECLINED = "Your card was declined. Try another one.";

  private final DemoPayments payments;
  private final MyOrders orders;
  private final Visit visit;

  DemoPagesController(DemoPayments payments, MyOrders orders, Visit visit) {
    this.payments = payments;
    this.orders = orders;
    this.visit = visit;
  }

  @GetMapping("/")
  String liveSale() {
    return "forward:/index.html";
  }

  @PostMapping("/store/cart/engraving")
  String engrave(@RequestParam String text) {
    if (text.length() > MAX_ENGRAVING || text.chars().anyMatch(Character::isISOControl)) {
      throw new CustomerException(
          Map.of("text", "An engraving is one line of at most 30 characters."));
    }
    visit.changeCart(cart -> DemoPricing.engrave(cart, text.strip()));
    return "redirect:/store/cart";
  }

  @GetMapping("/demo/payments/{id}")
  String paymentPage(@PathVariable String id, Model model) {
    Payment payment = find(id);
    if (payment.status() != Status.OPEN) {
      return backToShop(payment);
    }
    model.addAttribute("payment", payment);
    return "payment-page";
  }

  @PostMapping("/demo/payments/{id}")
  String submit(@PathVariable String id, @RequestParam String card) {
    Payment payment = find(id);
    if (!payments.provider().submit(id, card)) {
      throw new CustomerException(DECLINED);
    }
    return backToShop(payment);
  }

  /** Opens and submits a payment in one request, for scripts. */
  @PostMapping("/store/orders/{id}/card")
  String payByCard(@PathVariable OrderId id, @RequestParam String card) {
    Order order = orders.find(visit.users(), id);
    if (MyOrders.mayPay(order) && !payments.pay(order, card)) {
      throw new CustomerException(DECLINED);
    }
    return "redirect:/store/orders/{id}";
  }

  private Payment find(String id) {
    return payments
        .provider()
        .find(id)
        .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
  }

  private static String backToShop(Payment payment) {
    return "redirect:/store/orders/" + payment.order();
  }
}
