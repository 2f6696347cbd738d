package io.orderingengine.examples.shop.checkout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.NotReplaceable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.UserOrders;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a {@link Cart} into an order, so that one purchase never has two orders that hold stock.
 * Needs no lock, even if two tabs reach different servers, or a write to the session is lost.
 * Thread-safe. The engine's docs/guide/storefront.md explains the rules.
 */
public final class CheckoutFlow {
  private final Orders orders;
  private final Guests guests;
  private final UnaryOperator<Checkout> pricing;
  private final Predicate<Order> isPaymentUnderWay;

  /**
   * Creates a shop's checkout.
   *
   * @param pricing adds delivery, tax and discounts to a copy of the cart
   * @param isPaymentUnderWay whether the customer has finished an unpaid order's payment page
   */
  public CheckoutFlow(
      OrderingEngine engine, UnaryOperator<Checkout> pricing, Predicate<Order> isPaymentUnderWay) {
    this.orders = engine.orders();
    this.guests = new Guests(engine.users());
    this.pricing = pricing;
    this.isPaymentUnderWay = isPaymentUnderWay;
  }

  /** Updates the session's cart, which another request may have placed. Call it before each use. */
  public Cart refresh(Cart saved, @Nullable UserId loggedIn) {
    Cart cart = saved.usedBy(loggedIn);
    Optional<Order> order = findByKey(cart, cart.key());
    if (order.isPresent()) {
      return refresh(cart.placedAs(order.get()), loggedIn);
    }
    Optional<Order> bought = cart.placed().flatMap(orders::find).filter(this::isBought);
    return bought.map(cart::after).orElse(cart);
  }

  /** Keys are per user, so this also searches the guests of the session. */
  private Optional<Order> findByKey(Cart cart, String key) {
    return users(cart).flatMap(user -> orders.forUser(user).findByKey(key).stream()).findFirst();
  }

  private boolean isBought(Order order) {
    return switch (order.state()) {
      case AWAITING_PAYMENT -> !isReplaceable(order) || isPaymentUnderWay.test(order);
      case CANCELLED, EXPIRED -> order.payment().paidAt() != null;
      default -> true;
    };
  }

  /** Asks the engine, because an unpaid order may have had money that it no longer holds. */
  private boolean isReplaceable(Order order) {
    if (order.version() == 1) { // unchanged since it was placed
      return true;
    }
    if (orders.history(order.id()).stream()
        .anyMatch(step -> step.type() == OrderHistoryType.REOPENED)) {
      return false; // she has bought it, and staff have corrected her payment
    }
    Checkout same = Checkout.by(order.userId()).items(items(order)).replacing(order.id());
    return orders.quotePlace(same).problems().stream().noneMatch(NotReplaceable.class::isInstance);
  }

  private static List<CheckoutItem> items(Order order) {
    return order.items().stream().map(i -> new CheckoutItem(i.optionId(), i.quantity())).toList();
  }

  /**
   * Returns the form's order, which an earlier click may have placed, or empty if the form is out
   * of date. Throws a {@code RejectedException} if the engine rejects the cart.
   */
  public Optional<Order> submit(Cart cart, OrderForm form) {
    if (form.key().equals(cart.key())
        && priced(cart).filter(priced -> contents(priced).equals(form.contents())).isPresent()) {
      Outcome<Order> outcome = place(cart, form);
      boolean wasOtherTabFaster = outcome.rejection().orElse(null) instanceof KeyReused;
      if (!wasOtherTabFaster) {
        return Optional.of(outcome.orElseThrow());
      }
    }
    return findByKey(cart, form.key())
        .filter(order -> matches(order, form))
        .flatMap(order -> withContact(order, cart, form));
  }

  private Outcome<Order> place(Cart cart, OrderForm form) {
    Checkout checkout = pricing.apply(cart.checkout().user(buyer(cart, form)));
    for (var field : form.contact().entrySet()) {
      checkout = checkout.metadata(field.getKey(), field.getValue());
    }
    return orders.place(checkout.expectPayment(form.total()), form.key());
  }

  /** Accepts a form with another address only as a correction of the cart's unpaid order. */
  private Optional<Order> withContact(Order order, Cart cart, OrderForm form) {
    if (orders.metadata(order.id()).entrySet().containsAll(form.contact().entrySet())) {
      return Optional.of(order);
    }
    if (!cart.placed().equals(Optional.of(order.id()))
        || !orders.details(order.id()).orElseThrow().reasons().isEmpty() // staff have changed it
        || !order.userId().equals(buyer(cart, form))) {
      return Optional.empty();
    }
    UserOrders unchanged = orders.ifVersion(order.version()).forUser(order.userId());
    return Optional.of(unchanged.changeMetadata(order.id(), form.contact()).orElseThrow());
  }

  /** Returns the checkout to quote, or empty if the cart has no items. */
  public Optional<Checkout> priced(Cart cart) {
    return Optional.of(cart.checkout())
        .filter(checkout -> !checkout.items().isEmpty())
        .map(checkout -> users(cart).findFirst().map(checkout::user).orElse(checkout))
        .map(pricing);
  }

  /** Returns the customer, if any, and then the session's guests. */
  public Stream<UserId> users(Cart cart) {
    return Stream.concat(
        Stream.ofNullable(cart.customer()), guests.of(cart.guestId()).stream().map(User::id));
  }

  private UserId buyer(Cart cart, OrderForm form) {
    String name = Objects.requireNonNull(form.contact().get("name"));
    String email = Objects.requireNonNull(form.contact().get("email"));
    return cart.customer() != null ? cart.customer() : guests.register(cart.guestId(), name, email);
  }

  /**
   * Returns a fingerprint of the cart, which detects a change that leaves the total the same. It
   * ends with the order to replace, so that a form for a replacement never buys a second time.
   */
  public static String contents(Checkout priced) {
    return fingerprint(priced.items(), priced.metadata())
        + "-"
        + Objects.toString(priced.replacedOrderId(), "");
  }

  private static String fingerprint(List<CheckoutItem> items, Map<String, String> metadata) {
    Map<Long, Long> units = new TreeMap<>();
    items.forEach(item -> units.merge(item.optionId().value(), item.quantity(), Long::sum));
    return UUID.nameUUIDFromBytes((units + " " + new TreeMap<>(metadata)).getBytes(UTF_8))
        .toString();
  }

  /** Returns whether the order is still valid, and has the contents and the total of the form. */
  private boolean matches(Order order, OrderForm form) {
    Map<String, String> metadata = new TreeMap<>(orders.metadata(order.id()));
    metadata.keySet().removeAll(form.contact().keySet());
    return order.status() != OrderStatus.CANCELLED
        && order.paymentAmount().equals(form.total())
        && form.contents().startsWith(fingerprint(items(order), metadata));
  }
}
