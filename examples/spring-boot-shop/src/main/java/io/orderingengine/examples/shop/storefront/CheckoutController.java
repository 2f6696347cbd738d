package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.examples.shop.checkout.Cart;
import io.orderingengine.examples.shop.checkout.CheckoutFlow;
import io.orderingengine.examples.shop.checkout.OrderForm;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Quote;
import io.orderingengine.order.QuoteCoupon;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Rejection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Shows the cart with its total, and places the order. */
@PageController
@RequestMapping("/store")
final class CheckoutController {
  private final OrderingEngine engine;
  private final CheckoutFlow flow;
  private final Visit visit;
  private final Problems problems;
  private final Forms forms;

  CheckoutController(
      OrderingEngine engine, CheckoutFlow flow, Visit visit, Problems problems, Forms forms) {
    this.engine = engine;
    this.flow = flow;
    this.visit = visit;
    this.problems = problems;
    this.forms = forms;
  }

  @GetMapping("/cart")
  String cartPage(Model model) {
    flow.priced(visit.cart()).ifPresent(checkout -> quote(checkout, model));
    return "cart";
  }

  @GetMapping("/checkout")
  String checkoutPage(Model model) {
    Cart cart = visit.cart();
    Optional<Checkout> priced = flow.priced(cart);
    if (priced.isEmpty()) {
      return "cart";
    }
    quote(priced.get(), model);
    model.addAttribute("key", cart.key() + "/" + CheckoutFlow.contents(priced.get()));
    model.addAttribute("contact", visit.draft().orElseGet(() -> knownContact(priced.get())));
    model.addAttribute("seen", placedContact(cart).map(Contact::fingerprint).orElse(null));
    model.addAttribute("accountEmail", accountEmail().orElse(null));
    return "checkout";
  }

  /**
   * Returns the email address of the customer who is logged in. Her orders get no other address,
   * because the console searches and exports the address of an order's user.
   */
  private Optional<String> accountEmail() {
    return Optional.ofNullable(visit.customer())
        .flatMap(customer -> engine.users().find(customer.id()))
        .map(User::email);
  }

  private void quote(Checkout checkout, Model model) {
    Quote quote = engine.orders().quotePlace(checkout);
    model.addAttribute("checkout", checkout).addAttribute("quote", quote);
    model.addAttribute("codes", quote.coupons().stream().map(this::code).toList());
    model.addAttribute("tax", quote.tax()).addAttribute("problems", problems.of(quote));
  }

  /** A code of the cart, with its discount or its problem. */
  public record Code(CouponId id, String name, Money discount, @Nullable String problem) {}

  private Code code(QuoteCoupon coupon) {
    CouponId id = Objects.requireNonNull(coupon.couponId());
    String name = engine.coupons().find(id).map(Coupon::externalId).orElse("Code");
    Rejection problem = coupon.problem();
    return new Code(id, name, coupon.discount(), problem == null ? null : problems.text(problem));
  }

  /** Returns the contact of the order to replace, or else of the latest order or the account. */
  private Contact knownContact(Checkout checkout) {
    if (!checkout.hasUser()) {
      return Contact.of(Map.of());
    }
    return Optional.ofNullable(checkout.replacedOrderId())
        .or(() -> latestOrder(checkout.userId()))
        .map(order -> Contact.of(engine.orders().metadata(order)))
        .orElseGet(() -> Contact.of(engine.users().find(checkout.userId()).orElseThrow()));
  }

  private Optional<OrderId> latestOrder(UserId user) {
    var page = engine.orders().forUser(user).page(OrderQuery.all(), PageRequest.newestFirst(1));
    return page.items().stream().findAny().map(Order::id);
  }

  /** Returns the contact of the unpaid order that the cart would replace. */
  private Optional<Contact> placedContact(Cart cart) {
    return cart.placed().map(order -> Contact.of(engine.orders().metadata(order)));
  }

  @PostMapping("/checkout")
  String placeOrder(
      @RequestParam String key,
      @RequestParam Money amount,
      @RequestParam Map<String, String> fields,
      RedirectAttributes next) {
    Cart cart = visit.cart();
    if (placedContact(cart).filter(stored -> stored.outdates(fields)).isPresent()) {
      visit.dropDraft();
      next.addFlashAttribute("problem", Contact.OUTDATED);
      return "redirect:/store/checkout";
    }
    Contact typed = Contact.of(fields);
    Contact contact = accountEmail().map(typed::withEmail).orElse(typed);
    if (contact.metadata().values().stream().allMatch(text -> text.length() <= Text.MAX_LENGTH)) {
      visit.keepDraft(contact);
    }
    forms.check(contact, Contact.Buyer.class);
    String[] parts = (key + "/").split("/", 3);
    Order order =
        flow.submit(cart, new OrderForm(parts[0], parts[1], amount, contact.metadata()))
            .orElseThrow(() -> new CustomerException("This page was out of date. Check it again."));
    visit.dropDraft();
    return "redirect:/store/orders/" + order.id();
  }
}
