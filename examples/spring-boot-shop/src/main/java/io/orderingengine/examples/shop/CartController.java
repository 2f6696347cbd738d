package io.orderingengine.examples.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.examples.shop.Cart.Contact;
import io.orderingengine.order.AlreadyReplaced;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NotReplaceable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Quote;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The storefront's products, cart, login and checkout. */
@Controller
@RequestMapping("/store")
final class CartController {
  private static final String CART = "redirect:/store";
  private static final int MAX_ENGRAVING = 30;

  private final OrderingEngine engine;
  private final Pricing pricing;
  private final Visit visit;

  CartController(OrderingEngine engine, Pricing pricing, Visit visit) {
    this.engine = engine;
    this.pricing = pricing;
    this.visit = visit;
  }

  /**
   * The checkout form.
   *
   * @param token random for each page that was shown
   * @param amount the amount that the page has shown
   * @param change the paid order that the form's button offered to change, or null
   */
  record CheckoutForm(
      UUID token, Money amount, String email, String address, @Nullable OrderId change) {
    /** Returns the idempotency key: a double click repeats it, and a corrected form does not. */
    String key() {
      return UUID.nameUUIDFromBytes(toString().getBytes(UTF_8)).toString();
    }
  }

  @GetMapping
  String show(ProductSearch search, Model page) {
    Cart cart = visit.cart();
    if (!cart.quantities().isEmpty()) {
      Quote quote = quote(cart);
      if (!cart.isChange()
          && quote.problems().stream().anyMatch(NotReplaceable.class::isInstance)) {
        visit.update(bought -> Cart.EMPTY); // the order was confirmed in the meantime
        return "redirect:/store/orders/" + cart.order();
      }
      page.addAttribute("quote", quote).addAttribute("problems", StoreMessages.problems(quote));
    }
    ProductPage found = engine.catalog().search(search.query());
    page.addAttribute("products", found.matches()).addAttribute("found", found);
    page.addAllAttributes(search.parameters());
    page.addAttribute("cart", cart).addAttribute("token", UUID.randomUUID());
    return "store";
  }

  private Quote quote(Cart cart) {
    Checkout checkout = checkout(cart, cart.isChange() ? cart.order() : null);
    return cart.isChange() ? engine.orders().quote(checkout) : engine.orders().quotePlace(checkout);
  }

  /** After Back, the checkout replaces the unpaid order that still holds the units and the code. */
  private Checkout checkout(Cart cart, @Nullable OrderId change) {
    Checkout checkout = pricing.checkout(cart);
    UserId user = visit.user();
    if (user == null) {
      return checkout;
    }
    if (change != null) {
      return checkout.user(user).replacingEvenIfPaid(change);
    }
    return cart.order() == null ? checkout.user(user) : checkout.user(user).replacing(cart.order());
  }

  @PostMapping("/checkout")
  String checkOut(CheckoutForm form) {
    visit.update(cart -> cart.withContact(new Contact(form.email(), form.address())));
    Cart cart = visit.cart();
    if (cart.quantities().isEmpty()) {
      return "redirect:/store/orders"; // another tab has finished the purchase
    }
    if (visit.user() == null) {
      NewUser guest = NewUser.named("Guest").externalId(visit.guestId());
      visit.identify(engine.users().register(guest).orElseThrow().id(), /* isLoggedIn= */ false);
    }
    Checkout checkout =
        checkout(cart, form.change())
            .metadata(Cart.EMAIL, StoreMessages.required(form.email()))
            .metadata(Cart.ADDRESS, StoreMessages.required(form.address()))
            .expectPayment(form.amount());
    // A change is paid at once or rejected, so it never turns a paid order into an unpaid one.
    Outcome<Order> outcome =
        form.change() == null
            ? engine.orders().place(checkout, form.key())
            : engine.orders().checkout(checkout, form.key());
    OrderId order = orderToShow(outcome, form);
    visit.update(current -> current.withOrder(order));
    return "redirect:/store/orders/" + order;
  }

  private static OrderId orderToShow(Outcome<Order> outcome, CheckoutForm form) {
    Rejection reason = outcome.rejection().orElse(null);
    if (reason instanceof AlreadyReplaced otherTab) {
      return otherTab.successorId();
    }
    if (reason instanceof NotReplaceable paid && form.change() == null) {
      return paid.orderId();
    }
    return outcome.orElseThrow().id();
  }

  @PostMapping("/cart/items")
  String add(
      @RequestParam ProductOptionId option,
      @RequestParam(defaultValue = "1") byte units,
      ProductSearch search,
      RedirectAttributes next) {
    if (engine.catalog().findOption(option).isPresent()) {
      visit.update(cart -> cart.plus(option, units));
    }
    next.addAllAttributes(search.parameters());
    return CART;
  }

  @PostMapping("/cart/engraving")
  String engrave(@RequestParam String text, RedirectAttributes next) {
    if (text.length() > MAX_ENGRAVING || text.chars().anyMatch(Character::isISOControl)) {
      next.addFlashAttribute("problem", "An engraving is one line of at most 30 characters.");
    } else {
      visit.update(cart -> cart.withEngraving(text.strip()));
    }
    return CART;
  }

  /** Sets the cart's code. An empty code removes it. */
  @PostMapping("/cart/code")
  String enterCode(@RequestParam(defaultValue = "") String code, RedirectAttributes next) {
    if (code.isBlank()) {
      visit.update(cart -> cart.withCode(null));
      return CART;
    }
    engine
        .coupons()
        .findByExternalId(code.strip().toLowerCase(Locale.ROOT))
        .ifPresentOrElse(
            coupon -> visit.update(cart -> cart.withCode(coupon.id())),
            () -> next.addFlashAttribute("problem", "There is no code " + code + "."));
    return CART;
  }

  @PostMapping("/cart/empty")
  String empty() {
    visit.update(cart -> Cart.EMPTY);
    return CART;
  }

  /** Logs in without a password, and keeps the cart. A real shop authenticates the customer. */
  @PostMapping("/login")
  String logIn(@RequestParam String name, HttpServletRequest request) {
    NewUser customer =
        NewUser.named(name).externalId("customer:" + name).openingBalance(Money.of(100_00));
    UserId user = engine.users().register(customer).orElseThrow().id();
    if (!user.equals(visit.user())) {
      releaseUnpaidOrder();
    }
    visit.identify(user, /* isLoggedIn= */ true);
    request.changeSessionId();
    return CART;
  }

  /** Cancels the guest's unpaid order, because another user's cart cannot replace it. */
  private void releaseUnpaidOrder() {
    var unused =
        Optional.ofNullable(visit.cart().order())
            .flatMap(engine.orders()::find)
            .filter(order -> order.state() == OrderState.AWAITING_PAYMENT)
            .map(order -> engine.orders().ifVersion(order.version()).cancel(order.id()));
    visit.update(cart -> cart.withOrder(null));
  }
}
