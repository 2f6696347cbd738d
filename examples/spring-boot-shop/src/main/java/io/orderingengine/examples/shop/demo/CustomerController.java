package io.orderingengine.examples.shop.demo;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.examples.shop.demo.CancellationReasons.Reason;
import io.orderingengine.examples.shop.storefront.MyOrders;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.UserOrders;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/**
 * The live sale's API. It has no login, and takes the customer's id from the path, so it serves
 * only the live sale's own customers.
 */
@RestController
@RequestMapping("/api/customers")
final class CustomerController {
  private static final String KEY = "Idempotency-Key";
  private static final Money WELCOME_POINTS = Money.of(10_00);

  private final OrderingEngine engine;
  private final DemoPayments cards;
  private final CancellationReasons cancellations;

  CustomerController(OrderingEngine engine, DemoPayments cards, CancellationReasons cancellations) {
    this.engine = engine;
    this.cards = cards;
    this.cancellations = cancellations;
  }

  /** Thrown when a card is declined. Nothing was charged. */
  static final class CardDeclinedException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** Runs before each endpoint. Every user of the storefront has an external id. */
  @ModelAttribute
  void hideStorefrontCustomers(@PathVariable Optional<UserId> user) {
    if (user.flatMap(engine.users()::find).map(User::externalId).isPresent()) {
      throw new ResponseStatusException(HttpStatus.NOT_FOUND);
    }
  }

  /**
   * A customer's points, coupons and recent orders.
   *
   * @param points the user's balance in the engine
   * @param cancelled the cancellation reason of each cancelled order
   * @param refunds the refunded and pending amounts of each order
   */
  record CustomerOverview(
      Money points,
      List<IssuedCoupon> coupons,
      List<Order> orders,
      Map<OrderId, Reason> cancelled,
      Map<OrderId, Refunds> refunds) {}

  /**
   * The refund amounts of an order.
   *
   * @param granted the amount refunded without cancelling the order, in points or to the card
   * @param pending the amount that the provider has not yet refunded to the card
   */
  record Refunds(Money granted, Money pending) {}

  /**
   * The body of a checkout request.
   *
   * @param total the total shown to the customer, including delivery and the coupon's discount
   * @param points the amount to pay with points; the rest is charged to the card
   * @param card the last digits of a card, or null to pay everything with points
   */
  record Basket(
      List<CheckoutItem> items,
      @Nullable IssuedCouponId coupon,
      Money total,
      Money points,
      @Nullable String card) {}

  /**
   * Registers a customer. If a request repeats an idempotency key, returns the customer that the
   * first request registered.
   */
  @PostMapping
  User register(@RequestParam String name, @RequestHeader(KEY) String key) {
    NewUser customer = NewUser.named(name).openingBalance(WELCOME_POINTS);
    return engine.users().register(customer, key).orElseThrow();
  }

  @GetMapping("/{user}")
  CustomerOverview overview(@PathVariable UserId user) {
    PageRequest newest = PageRequest.newestFirst(5);
    List<Order> orders = engine.orders().page(OrderQuery.all().ofUser(user), newest).items();
    return new CustomerOverview(
        engine.balances().find(user).map(Balance::amount).orElse(Money.ZERO),
        engine.coupons().issuedTo(user, newest).items(),
        orders,
        cancellations.reasons(orders),
        orders.stream().collect(Collectors.toMap(Order::id, this::refunds)));
  }

  private Refunds refunds(Order order) {
    Money pending =
        engine.payments().pendingRefunds(order.id()).stream()
            .map(PendingRefund::amount)
            .reduce(Money.ZERO, Money::plus);
    return new Refunds(order.refundedAmount(), pending);
  }

  @PostMapping("/{user}/points")
  Balance addPoints(
      @PathVariable UserId user, @RequestParam Money amount, @RequestHeader(KEY) String key) {
    return engine.balances().topUp(user, amount, key).orElseThrow();
  }

  @PostMapping("/{user}/coupons/{coupon}")
  IssuedCoupon claim(
      @PathVariable UserId user, @PathVariable CouponId coupon, @RequestHeader(KEY) String key) {
    return engine.coupons().issue(coupon, user, key).orElseThrow();
  }

  @PostMapping("/{user}/orders")
  Order buy(@PathVariable UserId user, @RequestBody Basket basket, @RequestHeader(KEY) String key) {
    Checkout cart =
        Checkout.by(user)
            .items(basket.items())
            .addFee(CatalogInitializer.DELIVERY)
            .expectPayment(basket.total());
    if (basket.coupon() != null) {
      cart = cart.coupon(basket.coupon());
    }
    if (basket.card() == null) {
      return engine.orders().checkout(cart, key).orElseThrow();
    }
    Order order = engine.orders().place(cart.fromBalance(basket.points()), key).orElseThrow();
    return payByCard(order, basket.card());
  }

  /** Pays for an order with another card after the first card was declined. */
  @PostMapping("/{user}/orders/{order}/pay")
  Order pay(@PathVariable UserId user, @PathVariable OrderId order, @RequestParam String card) {
    Order own =
        engine
            .orders()
            .forUser(user)
            .find(order)
            .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    return payByCard(own, card);
  }

  /**
   * Charges a card, unless the order was paid or cancelled in the meantime. If the card is
   * declined, the order's stock, coupon and points stay reserved until the order is paid or
   * expires.
   */
  private Order payByCard(Order order, String card) {
    if (order.state() != OrderState.AWAITING_PAYMENT) {
      return order;
    }
    if (!cards.pay(order, card)) {
      throw new CardDeclinedException();
    }
    return engine.orders().find(order.id()).orElseThrow();
  }

  /**
   * Cancels an order. Points are refunded immediately; a card payment is refunded later through
   * {@link DemoPayments}.
   */
  @PostMapping("/{user}/orders/{order}/cancel")
  Order cancel(@PathVariable UserId user, @PathVariable OrderId order) {
    UserOrders own = engine.orders().forUser(user);
    if (own.find(order)
        .filter(found -> found.canCancel() && !MyOrders.mayCancel(found))
        .isPresent()) {
      throw new ResponseStatusException(
          HttpStatus.CONFLICT, "This order has nothing left to cancel.");
    }
    return cancellations.because(Reason.CUSTOMER, () -> own.cancel(order));
  }
}
