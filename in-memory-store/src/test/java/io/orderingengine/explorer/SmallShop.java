package io.orderingengine.explorer;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.logging.Logger;

/**
 * A shop with one order of two units. Beside the engine, it tracks what happens in the real world:
 * the units on the shelf, the money at the provider, and the refunds that the shopkeeper granted.
 */
final class SmallShop {
  static final LocalDate FIRST_DAY = LocalDate.of(2026, 3, 1);
  static final long OPENING_POINTS = 10_000;
  static final long LIST_PRICE = 1_000;
  static final String CARD = "card";

  private static final RuntimeException REFUSAL = new RefundRefusedException("insufficient funds");
  private static final Logger REFUND_LOG = Logger.getLogger("io.orderingengine.payments");

  static {
    REFUND_LOG.setFilter(entry -> !REFUSAL.equals(entry.getThrown()));
  }

  /** How the customer has filled the cart. */
  enum Cart {
    CARD_ONLY,
    POINTS_AND_COUPON,
    /** A coupon whose discount the application calculates. */
    OWN_DISCOUNT
  }

  /** A count of the shelf that has not reached the engine yet. */
  record Count(long units, Instant time) {}

  final SettableClock clock = SettableClock.at(FIRST_DAY.atStartOfDay(ZoneOffset.UTC).toInstant());
  final OrderingEngine engine;
  final Orders orders;
  final UserId user;
  final ProductOptionId mug;
  final IssuedCouponId coupon;
  final OrderId id;
  final List<String> brokenRules = new ArrayList<>();

  /** The units of each parcel that was sent, oldest first. */
  final List<Long> parcels = new ArrayList<>();

  long shelf = 3;
  long withCustomer;
  Count lateCount;
  Instant countedAt = Instant.EPOCH;

  long cardReceived;
  long cardRefunded;
  long disputed;
  PaymentEvent lastRefund;
  boolean refusesRefunds;

  long granted;
  boolean isCancelled;
  boolean isWrittenOff;

  /** Since when a refund has been pending without any change of the amount, or null. */
  Instant owedSince;

  private int ids;

  SmallShop(Cart contents, OrderingStore store) {
    engine = OrderingEngine.builder().store(store).clock(clock).refundHandler(this::send).build();
    orders = engine.orders();
    NewUser ada = NewUser.named("Ada").openingBalance(Money.of(OPENING_POINTS));
    user = engine.users().register(ada).orElseThrow().id();
    NewProduct product = NewProduct.named("Mug", Money.of(LIST_PRICE / 2), shelf);
    mug = engine.catalog().add(product).orElseThrow().options().get(0).id();
    NewCoupon terms =
        contents == Cart.OWN_DISCOUNT
            ? NewCoupon.withoutDiscount(1)
            : NewCoupon.of(Money.of(100), 1);
    var campaign = engine.coupons().create(terms).orElseThrow().id();
    coupon = engine.coupons().issue(campaign, user).orElseThrow().id();
    Checkout cart = Checkout.by(user).item(mug, 2);
    cart =
        switch (contents) {
          case CARD_ONLY -> cart;
          case POINTS_AND_COUPON -> cart.coupon(coupon).fromBalance(Money.of(10));
          case OWN_DISCOUNT -> cart.coupon(coupon).addDiscount(mug, Money.of(100));
        };
    id = orders.place(cart).orElseThrow().id();
  }

  void perform(ShopAction action) {
    clock.advance(Duration.ofSeconds(1));
    long points = pointsSpent();
    long grantedBefore = granted;
    long owed = owed();
    action.run(this);
    if (pointsSpent() < points && !isCancelled) {
      require(
          points - pointsSpent() <= granted - grantedBefore || surplus() >= -cardRefunded,
          "points are credited only if they were granted or overpaid");
    }
    if (owed() != owed) {
      owedSince = owed() == 0 ? null : clock.instant();
    }
  }

  private String send(RefundRequest request) {
    if (refusesRefunds) {
      throw REFUSAL;
    }
    cardRefunded += request.amount().amount();
    lastRefund =
        PaymentEvent.refunded(CARD, newId(), request.amount()).withRefundKey(request.key());
    return lastRefund.id();
  }

  void require(boolean holds, String rule) {
    if (!holds) {
      brokenRules.add(rule);
    }
  }

  String newId() {
    return "id-" + ++ids;
  }

  Order order() {
    return orders.find(id).orElseThrow();
  }

  long toShip() {
    return isCancelled ? 0 : order().items().get(0).toShip();
  }

  long pointsSpent() {
    return OPENING_POINTS - engine.balances().find(user).orElseThrow().amount().amount();
  }

  /** Returns the balance of the provider's statement. */
  long atProvider() {
    return cardReceived - cardRefunded - disputed;
  }

  /** Returns how much more the shop has than its invoice less its credit notes. */
  long surplus() {
    long invoiced = isCancelled ? 0 : order().paymentAmount().amount() - granted;
    return atProvider() + pointsSpent() - invoiced;
  }

  long owed() {
    return engine.payments().pendingRefunds(id).stream()
        .mapToLong(refund -> refund.amount().amount())
        .sum();
  }

  /** Describes the state without ids, versions and exact times, so that equal states merge. */
  String state() {
    Order order = order();
    return Arrays.asList(
            order.state(),
            order.status(),
            order.toPay(),
            order.paymentAmount(),
            order.balanceAmount(),
            order.refundedAmount(),
            order.otherRefunds(),
            order.heldFromProviders(),
            order.issuedCouponId(),
            order.expiresAt() == null,
            order.items(),
            engine.catalog().stockLevel(mug),
            orders.shipments(id).stream()
                .map(parcel -> parcel.reference() + " " + countedAt.isAfter(parcel.createdAt()))
                .toList(),
            engine.payments().pendingRefunds(id).stream()
                .map(
                    refund ->
                        refund.amount()
                            + " "
                            + refund.lastError()
                            + isAnHourAgo(refund.createdAt()))
                .toList(),
            LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).equals(FIRST_DAY),
            owedSince != null && isAnHourAgo(owedSince),
            lateCount == null ? null : lateCount.units(),
            lastRefund == null ? null : List.of(lastRefund.amount(), lastRefund.id().length()),
            parcels,
            shelf,
            withCustomer,
            pointsSpent(),
            cardReceived,
            cardRefunded,
            disputed,
            granted,
            isWrittenOff,
            brokenRules)
        .toString();
  }

  boolean isAnHourAgo(Instant time) {
    return Duration.between(time, clock.instant()).toHours() > 0;
  }
}
