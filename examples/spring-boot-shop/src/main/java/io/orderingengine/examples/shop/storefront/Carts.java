package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Quote;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.SearchText;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Fills a visit's cart, and turns it into an order. */
@Component
final class Carts {
  private static final int MAX_UNITS = 99;
  private static final int MAX_ENGRAVING = 30;

  private final OrderingEngine engine;
  private final Orders orders;
  private final Pricing pricing;

  Carts(OrderingEngine engine, Pricing pricing) {
    this.engine = engine;
    this.orders = engine.orders();
    this.pricing = pricing;
  }

  /** Updates and returns the cart, which another tab or a webhook may have placed or paid. */
  Cart refresh(Visit visit) {
    Cart cart = visit.cart;
    Optional<Order> latest =
        findByKey(visit, cart.key())
            .or(() -> Optional.ofNullable(cart.placed()).flatMap(orders::find));
    if (latest.isPresent()) {
      visit.cart =
          switch (latest.get().state()) {
            case AWAITING_PAYMENT, CANCELLED, EXPIRED -> visit.cart.placedAs(latest.get());
            default -> Cart.empty();
          };
    }
    return visit.cart;
  }

  private Optional<Order> findByKey(Visit visit, String key) {
    return Optional.ofNullable(visit.user()).flatMap(user -> orders.forUser(user).findByKey(key));
  }

  /** Adds units, or removes them if the number is negative. */
  void add(Visit visit, ProductOptionId option, int units) {
    if (engine.catalog().findOption(option).isEmpty()) {
      throw new CustomerException("We do not sell this item.");
    }
    Cart cart = refresh(visit);
    long quantity = Math.min(cart.checkout().quantity(option) + units, MAX_UNITS);
    visit.cart = cart.with(cart.checkout().changeQuantity(option, Math.max(0, quantity)));
  }

  /** Sets the cart's code. A blank code removes it. */
  void enterCode(Visit visit, String code) {
    Cart cart = visit.cart;
    Checkout items = cart.checkout();
    visit.cart = cart.with(code.isBlank() ? items.removeCoupon() : items.claimCoupon(coupon(code)));
  }

  private CouponId coupon(String code) {
    return engine
        .coupons()
        .findByExternalId(SearchText.trim(code).toLowerCase(Locale.ROOT))
        .orElseThrow(() -> new CustomerException("There is no code " + code + "."))
        .id();
  }

  void engrave(Visit visit, String text) {
    if (text.length() > MAX_ENGRAVING || text.chars().anyMatch(Character::isISOControl)) {
      throw new CustomerException("An engraving is one line of at most 30 characters.");
    }
    Cart cart = visit.cart;
    visit.cart = new Cart(cart.checkout(), text.strip(), cart.key());
  }

  void empty(Visit visit) {
    visit.cart = Cart.empty();
  }

  /** A cart's quote, with its tax. */
  record Bill(Quote quote, TaxBreakdown tax) {}

  /** Returns the cart's amounts and problems, or empty if it has no items. */
  Optional<Bill> bill(Visit visit, Cart cart) {
    if (cart.units() == 0) {
      return Optional.empty();
    }
    Checkout priced = priced(visit, cart);
    Quote quote = cart.changing() == null ? orders.quotePlace(priced) : orders.quote(priced);
    return Optional.of(new Bill(quote, quote.tax(priced)));
  }

  private Checkout priced(Visit visit, Cart cart) {
    UserId user = visit.user();
    return pricing.price(
        user == null ? cart.checkout() : cart.checkout().user(user), cart.engraving());
  }

  /** Returns the form's order, which an earlier click may have placed. */
  Order checkOut(Visit visit, CheckoutForm form) {
    visit.email = form.email();
    visit.address = form.address();
    if (!form.email().contains("@")) {
      throw new CustomerException("Enter your email address.");
    }
    if (visit.user() == null) {
      NewUser guest = NewUser.named("Guest").externalId(visit.guestId);
      visit.guest = engine.users().register(guest).orElseThrow().id();
    }
    Cart cart = refresh(visit);
    if (cart.key().equals(form.key()) && cart.units() > 0) {
      place(priced(visit, cart), form);
      refresh(visit);
    }
    return findByKey(visit, form.key())
        .filter(order -> form.matches(order, orders.metadata(order.id())))
        .orElseThrow(() -> new CustomerException("This page was out of date. Check it again."));
  }

  private void place(Checkout priced, CheckoutForm form) {
    Checkout checkout =
        form.address().addTo(priced).metadata("email", form.email()).expectPayment(form.amount());
    // A change is paid with points at once or rejected, so a paid order never becomes unpaid.
    Outcome<Order> outcome =
        checkout.replacesPaidOrder()
            ? orders.checkout(checkout, form.key())
            : orders.place(checkout, form.key());
    outcome.orElseThrow();
  }

  /** Logs in without a password, and keeps the cart. A real shop authenticates the customer. */
  void logIn(Visit visit, String name) {
    NewUser customer =
        NewUser.named(name).externalId("customer:" + name).openingBalance(Money.of(100_00));
    UserId user = engine.users().register(customer).orElseThrow().id();
    if (visit.customer != null && !user.equals(visit.customer)) {
      empty(visit); // the cart may name the other customer's order
    }
    refresh(visit); // keys are per user, so this is the last chance to find the guest's order
    visit.customer = user;
    visit.customerName = name;
  }

  /** Puts a paid order into the cart. The order stays as it is until the customer checks out. */
  void startChange(Visit visit, Order order) {
    Map<String, String> metadata = orders.metadata(order.id());
    Checkout cart =
        Optional.ofNullable(order.issuedCouponId())
            .flatMap(engine.coupons()::findIssued)
            .map(issued -> Checkout.byVisitor().claimCoupon(issued.couponId()))
            .orElse(Checkout.byVisitor());
    for (OrderItem item : order.items()) {
      cart = cart.item(item.optionId(), item.quantity());
    }
    visit.cart =
        Cart.of(cart.replacingEvenIfPaid(order.id()), metadata.getOrDefault("engraving", ""));
    visit.email = metadata.getOrDefault("email", "");
    visit.address = Address.of(metadata);
  }
}
