package io.orderingengine.examples.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.UserOrders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The storefront's payment page and "My orders". */
@Controller
@RequestMapping("/store/orders")
final class OrderController {
  private static final String MY_ORDERS = "redirect:/store/orders";

  private final OrderingEngine engine;
  private final DemoCardProvider cards;
  private final OrderMails mails;
  private final Visit visit;

  OrderController(OrderingEngine engine, DemoCardProvider cards, OrderMails mails, Visit visit) {
    this.engine = engine;
    this.cards = cards;
    this.mails = mails;
    this.visit = visit;
  }

  /** An order in "My orders". */
  record Entry(Order order, Map<String, String> metadata) {
    /** Returns whether the balance has paid the order, and nothing has shipped. */
    public boolean canChange() {
      return order.canCancel()
          && order.state() == OrderState.AWAITING_SHIPMENT
          && !order.heldFromProviders().isPositive();
    }
  }

  /** Lists a page of orders without the replaced ones, in three calls. */
  @GetMapping
  String list(@RequestParam Optional<String> from, Model page) {
    UserId user = visit.user();
    if (user != null) {
      UserOrders own = engine.orders().forUser(user);
      PageRequest request = from.map(PageRequest::of).orElse(PageRequest.newestFirst(20));
      Page<Order> orders = own.page(OrderQuery.all(), request);
      List<OrderId> ids = orders.items().stream().map(Order::id).toList();
      Set<OrderId> replaced = own.successors(ids).keySet();
      Map<OrderId, Map<String, String>> metadata = own.metadata(ids);
      page.addAttribute(
          "entries",
          orders.items().stream()
              .filter(order -> !replaced.contains(order.id()))
              .map(order -> new Entry(order, metadata.getOrDefault(order.id(), Map.of())))
              .toList());
      page.addAttribute("older", orders.next().map(PageRequest::token).orElse(null));
      page.addAttribute("mails", mails.sentTo(user));
    }
    return "orders";
  }

  /** Shows the payment page, or what has become of the order. */
  @GetMapping("/{id}")
  String show(@PathVariable OrderId id, Model page) {
    Order order = find(id);
    boolean isConfirmed =
        order.state() != OrderState.AWAITING_PAYMENT && order.status() != OrderStatus.CANCELLED;
    if (isConfirmed) {
      visit.update(cart -> id.equals(cart.order()) && !cart.isChange() ? Cart.EMPTY : cart);
    }
    page.addAttribute("order", order).addAttribute("isConfirmed", isConfirmed);
    page.addAttribute("successor", own().successors(List.of(id)).get(id));
    page.addAttribute("points", engine.balances().find(order.userId()).orElseThrow().amount());
    return "payment";
  }

  /** Charges a card. If another tab replaces the order meanwhile, the engine refunds the card. */
  @PostMapping("/{id}/card")
  String payByCard(@PathVariable OrderId id, @RequestParam String card, RedirectAttributes next) {
    Order order = find(id);
    try {
      if (order.state() == OrderState.AWAITING_PAYMENT) {
        String payment = cards.charge(card, order.toPay(), "order-" + id + "-" + card);
        engine.payments().record(id, PaymentEvent.received(payment, order.toPay())).orElseThrow();
      }
    } catch (DemoCardProvider.CardDeclinedException declined) {
      next.addFlashAttribute("problem", "Your card was declined. Try another one.");
    }
    return MY_ORDERS + "/" + id;
  }

  @PostMapping("/{id}/points")
  String payWithPoints(@PathVariable OrderId id) {
    if (find(id).state() == OrderState.AWAITING_PAYMENT) {
      own().pay(id, "points-" + id).orElseThrow();
    }
    return MY_ORDERS + "/" + id;
  }

  @PostMapping("/{id}/cancel")
  String cancel(@PathVariable OrderId id) {
    own().cancel(id).orElseThrow();
    return MY_ORDERS;
  }

  /** Changes only the address, and only if nothing has shipped by the time of the commit. */
  @PostMapping("/{id}/address")
  String changeAddress(
      @PathVariable OrderId id, @RequestParam String address, RedirectAttributes next) {
    Order order = find(id);
    if (order.canCancel()) {
      Map<String, String> change = Map.of(Cart.ADDRESS, StoreMessages.required(address));
      UserOrders unchanged = engine.orders().ifVersion(order.version()).forUser(order.userId());
      unchanged.changeMetadata(id, change).orElseThrow();
    } else {
      next.addFlashAttribute("problem", "The address of this order can no longer be changed.");
    }
    return MY_ORDERS;
  }

  /** Puts a paid order into the cart. The order stays as it is until the customer confirms. */
  @PostMapping("/{id}/change")
  String change(@PathVariable OrderId id) {
    Order order = find(id);
    CouponId code =
        Optional.ofNullable(order.issuedCouponId())
            .flatMap(engine.coupons()::findIssued)
            .map(IssuedCoupon::couponId)
            .orElse(null);
    Cart changing = Cart.changing(order, code, own().metadata(id));
    visit.update(cart -> changing);
    return "redirect:/store";
  }

  private Order find(OrderId id) {
    return own().find(id).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
  }

  private UserOrders own() {
    UserId user = visit.user();
    if (user == null) {
      throw new ResponseStatusException(HttpStatus.NOT_FOUND);
    }
    return engine.orders().forUser(user);
  }
}
