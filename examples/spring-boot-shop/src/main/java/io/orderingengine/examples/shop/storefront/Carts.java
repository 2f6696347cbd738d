package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Quote;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.SearchText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Fills a visit's cart, and turns it into an order. Each method holds the visit's lock, so the
 * second of two tabs sees the order that the first has placed.
 */
@Component
final class Carts {
  private static final int MAX_UNITS = 99;
  private static final int MAX_ENGRAVING = 30;

  private final OrderingEngine engine;
  private final Pricing pricing;

  Carts(OrderingEngine engine, Pricing pricing) {
    this.engine = engine;
    this.pricing = pricing;
  }

  /** Adds units, or removes them if the number is negative. */
  void add(Visit visit, ProductOptionId option, int units) {
    if (engine.catalog().findOption(option).isEmpty()) {
      throw new CustomerException("We do not sell this item.");
    }
    synchronized (visit) {
      refresh(visit);
      long quantity = Math.min(visit.cart.quantity(option) + units, MAX_UNITS);
      visit.cart = visit.cart.changeQuantity(option, Math.max(0, quantity));
    }
  }

  /** Sets the cart's code. A blank code removes it. */
  void enterCode(Visit visit, String code) {
    synchronized (visit) {
      visit.cart =
          code.isBlank() ? visit.cart.removeCoupon() : visit.cart.claimCoupon(coupon(code));
    }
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
    synchronized (visit) {
      visit.engraving = text.strip();
    }
  }

  void empty(Visit visit) {
    synchronized (visit) {
      visit.cart = Checkout.byVisitor();
      visit.engraving = "";
      visit.placed = null;
      visit.changing = null;
    }
  }

  /** Empties the cart once its order is paid, even if that happened in another tab or a webhook. */
  void refresh(Visit visit) {
    synchronized (visit) {
      OrderId placed = visit.placed;
      if (placed == null) {
        return;
      }
      Order order = engine.orders().find(placed).orElseThrow();
      switch (order.state()) {
        case AWAITING_PAYMENT -> {}
        // There is a successor if the answer to a checkout was lost.
        case CANCELLED, EXPIRED ->
            visit.placed =
                engine.orders().forUser(order.userId()).successors(List.of(placed)).get(placed);
        default -> empty(visit);
      }
    }
  }

  /** Returns the cart's amounts and problems, or empty if it has no items. */
  Optional<Quote> quote(Visit visit) {
    synchronized (visit) {
      refresh(visit);
      if (visit.units() == 0) {
        return Optional.empty();
      }
      Orders orders = engine.orders();
      Checkout priced = priced(visit);
      return Optional.of(visit.changing == null ? orders.quotePlace(priced) : orders.quote(priced));
    }
  }

  /** After Back, the cart replaces the unpaid order that still holds its units and its code. */
  private Checkout priced(Visit visit) {
    UserId user = visit.user;
    OrderId placed = visit.placed;
    OrderId changing = visit.changing;
    Checkout cart = user == null ? visit.cart : visit.cart.user(user);
    cart = placed == null ? cart : cart.replacing(placed);
    cart = changing == null ? cart : cart.replacingEvenIfPaid(changing);
    return pricing.price(cart, visit.engraving);
  }

  /** Returns the form's order, or empty if another tab has finished the purchase. */
  Optional<Order> checkOut(Visit visit, CheckoutForm form) {
    synchronized (visit) {
      refresh(visit);
      visit.email = form.email();
      visit.address = form.address();
      Optional<Order> order =
          Optional.ofNullable(visit.user)
              .flatMap(
                  user -> engine.orders().forUser(user).findByKey(form.key())) // a double click
              .or(() -> visit.units() == 0 ? Optional.empty() : Optional.of(place(visit, form)));
      if (order.isPresent() && order.get().state() == OrderState.AWAITING_PAYMENT) {
        visit.placed = order.get().id();
      }
      return order;
    }
  }

  private Order place(Visit visit, CheckoutForm form) {
    if (!form.email().contains("@")) {
      throw new CustomerException("Enter your email address.");
    }
    if (!Objects.equals(form.change(), visit.changing)) {
      throw new CustomerException("Your cart has changed. Check its total.");
    }
    if (visit.user == null) {
      NewUser guest = NewUser.named("Guest").externalId(visit.guestId);
      visit.user = engine.users().register(guest).orElseThrow().id();
    }
    Checkout checkout =
        form.address()
            .addTo(priced(visit))
            .metadata("email", form.email())
            .expectPayment(form.amount());
    // A change is paid with points at once or rejected, so a paid order never becomes unpaid.
    Outcome<Order> outcome =
        form.change() == null
            ? engine.orders().place(checkout, form.key())
            : engine.orders().checkout(checkout, form.key());
    Order order = outcome.orElseThrow();
    if (order.state() != OrderState.AWAITING_PAYMENT) {
      empty(visit);
    }
    return order;
  }

  /** Logs in without a password, and keeps the cart. A real shop authenticates the customer. */
  void logIn(Visit visit, String name) {
    NewUser customer =
        NewUser.named(name).externalId("customer:" + name).openingBalance(Money.of(100_00));
    UserId user = engine.users().register(customer).orElseThrow().id();
    synchronized (visit) {
      if (!user.equals(visit.user)) {
        // A cart cannot replace another user's order, so the guest's order must release its units.
        var unused =
            Optional.ofNullable(visit.placed)
                .flatMap(engine.orders()::find)
                .filter(order -> order.state() == OrderState.AWAITING_PAYMENT)
                .map(order -> engine.orders().ifVersion(order.version()).cancel(order.id()));
        refresh(visit);
        visit.placed = null;
        visit.changing = null;
      }
      visit.user = user;
      visit.customerName = name;
    }
  }

  /** Puts a paid order into the cart. The order stays as it is until the customer checks out. */
  void startChange(Visit visit, Order order) {
    Map<String, String> metadata = engine.orders().metadata(order.id());
    Checkout cart =
        Optional.ofNullable(order.issuedCouponId())
            .flatMap(engine.coupons()::findIssued)
            .map(issued -> Checkout.byVisitor().claimCoupon(issued.couponId()))
            .orElse(Checkout.byVisitor());
    for (OrderItem item : order.items()) {
      cart = cart.item(item.optionId(), item.quantity());
    }
    synchronized (visit) {
      visit.cart = cart;
      visit.engraving = metadata.getOrDefault("engraving", "");
      visit.email = metadata.getOrDefault("email", "");
      visit.address = Address.of(metadata);
      visit.placed = null;
      visit.changing = order.id();
    }
  }
}
