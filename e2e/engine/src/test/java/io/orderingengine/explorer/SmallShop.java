package io.orderingengine.explorer;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.EventType;
import io.orderingengine.explorer.pairs.Rehearsal;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** An engine with one order of two units, and the world around that order. */
public final class SmallShop {
  static final LocalDate FIRST_DAY = LocalDate.of(2026, 3, 1);
  public static final PageRequest PAGE = PageRequest.oldestFirst(10);
  private static final long OPENING_POINTS = 10_000;

  public final SettableClock clock =
      SettableClock.at(FIRST_DAY.atStartOfDay(ZoneOffset.UTC).toInstant());
  final Warehouse warehouse = new Warehouse();
  public final Provider provider = new Provider();
  public final Cart cart;
  public final Bill bill;
  final Clerk clerk;

  public final OrderingEngine engine;
  public final Orders orders;
  public final Payments payments;
  public final UserId user;
  public final ProductOptionId mug;
  public final OrderId id;
  final CouponId campaign;

  /** The coupon whose discount the engine calculates. */
  final IssuedCouponId coupon;

  /** The coupon whose benefit the application gives, or null. */
  final IssuedCouponId ownCoupon;

  /** The order of each {@code ORDER_PAID} event that no {@code ORDER_REOPENED} has undone. */
  final List<OrderId> paidEvents = new ArrayList<>();

  /** The totals of each day that has ended, as they were reported at its end. */
  final List<Totals> closedDays = new ArrayList<>();

  /** The sales by product and the invoices of each day that has ended. */
  final List<Object> closedBooks = new ArrayList<>();

  final Set<String> brokenRules = new TreeSet<>();

  /** Since when a refund has been pending without any change of the amount, or null. */
  Instant owedSince;

  /** The order that has replaced the first one, or null. The customer has abandoned it. */
  OrderId successor;

  boolean hasStoppedIssuing;
  boolean hasCorrection;
  boolean isHeld;

  /** Whether each command is compared with its dry run. */
  public boolean rehearses;

  public int commits;

  private int ids;

  public SmallShop(Cart cart, OrderingStore store) {
    this(cart, store, UnaryOperator.identity());
  }

  /** Creates a shop that makes its calls through a view of the engine. */
  public SmallShop(Cart cart, OrderingStore store, UnaryOperator<OrderingEngine> view) {
    this.cart = cart;
    bill = new Bill(cart);
    var builder =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(new EventSpy(store))
            .clock(clock)
            .events(true)
            .refundHandler(provider)
            .paymentCloser(provider);
    engine = view.apply(builder.build());
    orders = Rehearsal.of(Orders.class, engine.orders(), Orders::dryRun, this);
    payments = Rehearsal.of(Payments.class, engine.payments(), Payments::dryRun, this);
    clerk = new Clerk(this, orders);
    NewUser ada = NewUser.named("Ada").openingBalance(Money.of(OPENING_POINTS));
    user = engine.users().register(ada).orElseThrow().id();
    warehouse.expected = cart == Cart.PRE_ORDER ? 2 : 0;
    warehouse.shelf -= warehouse.expected;
    NewProduct product = NewProduct.named("Mug", Money.of(Cart.UNIT_PRICE), warehouse.shelf);
    Product mugs = engine.catalog().add(product).orElseThrow();
    mug = mugs.onlyOption().id();
    if (warehouse.expected > 0) {
      engine.catalog().adjustIncoming(mug, warehouse.expected, newId()).orElseThrow();
    }
    NewCoupon terms = NewCoupon.of(Money.of(Cart.DISCOUNT), 1).stackLevel(1);
    campaign = create(cart == Cart.CLAIMED_COUPON ? terms.forProducts(List.of(mugs.id())) : terms);
    IssuedCouponId issued = cart == Cart.CLAIMED_COUPON ? null : issue(campaign);
    ownCoupon =
        cart.hasOwnCoupon() ? issue(create(NewCoupon.withoutDiscount(1).stackLevel(2))) : null;
    id = placeOrder(checkout(issued));
    coupon = issued == null ? order().issuedCouponId() : issued;
  }

  private CouponId create(NewCoupon terms) {
    return engine.coupons().create(terms).orElseThrow().id();
  }

  private IssuedCouponId issue(CouponId campaign) {
    return engine.coupons().issue(campaign, user).orElseThrow().id();
  }

  private OrderId placeOrder(Checkout checkout) {
    OrderId last = orders.place(checkout).orElseThrow().id();
    for (int i = 0; cart == Cart.OFTEN_CHANGED && i < Checkout.MAX_REPLACEMENTS; i++) {
      last = orders.place(checkout.replacing(last)).orElseThrow().id();
    }
    return last;
  }

  /** Returns the cart with which the customer has ordered. */
  public Checkout checkout() {
    return checkout(coupon);
  }

  private Checkout checkout(IssuedCouponId issued) {
    Checkout mugs = Checkout.by(user).item(mug, Cart.UNITS);
    return switch (cart) {
      case CARD_ONLY, PRE_ORDER -> mugs;
      case DELIVERY_FEE -> mugs.addFee(Money.of(cart.fee));
      case POINTS_AND_COUPON -> mugs.coupon(issued).fromBalance(Money.of(cart.points));
      case CLAIMED_COUPON -> mugs.claimCoupon(campaign);
      case OWN_DISCOUNT -> mugs.coupon(ownCoupon).addDiscount(mug, Money.of(cart.discount));
      case FREE_DELIVERY -> mugs.coupon(ownCoupon);
      case STACKED -> mugs.addCoupon(ownCoupon).addCoupon(issued);
      case TAX_INCLUDED ->
          mugs.addFee(Money.of(cart.fee))
              .fromBalance(Money.of(cart.points))
              .tax(TaxRates.percentIncluded(25).percentForFee(20));
      case TAX_ADDED ->
          Checkout.by(user)
              .itemAtPrice(mug, Cart.UNITS, Money.of(Cart.UNIT_PRICE * 100 / 125))
              .addFee(Money.of(cart.fee * 100 / 120))
              .tax(TaxRates.percentAdded(25).percentForFee(20));
      case OFTEN_CHANGED ->
          Checkout.by(user).itemAtPrice(mug, Cart.UNITS, Money.of(cart.unitPrice()));
    };
  }

  /** Performs an action if it is possible, and records its facts at once. */
  public void perform(ShopAction action) {
    if (action.isPossible(this)) {
      perform(Step.of(action));
    }
  }

  public void perform(Step step) {
    clock.advance(Duration.ofSeconds(1));
    if (step.action().source == ShopAction.Source.WISH) {
      watch(() -> step.run(this));
    } else {
      step.run(this);
    }
  }

  /** Makes calls to the engine, and checks the rules about what a call may change. */
  void watch(Runnable calls) {
    long points = pointsSpent();
    long total = bill.total();
    long owed = owed();
    int wasPaid = Collections.frequency(paidEvents, id);
    calls.run();
    long credited = points - pointsSpent();
    require(
        credited <= Math.max(0, total - bill.total())
            || bill.isCancelled
            || !provider.unrecorded.isEmpty()
            || surplus() >= -provider.refunded,
        "points are credited only if they were granted or overpaid");
    if (Collections.frequency(paidEvents, id) > wasPaid) {
      long money = provider.received + Math.max(points, pointsSpent());
      require(
          money >= bill.total() && (money > 0 || bill.hasUnits()),
          "ORDER_PAID needs money, or goods that are free");
    }
    if (owed() != owed) {
      owedSince = owed() == 0 ? null : clock.instant();
    }
  }

  /** Tells the customer and the warehouse that the order is cancelled. */
  void cancelled() {
    bill.isCancelled = true;
    warehouse.toPack = 0;
  }

  /** Tells the customer and the warehouse that one unit will never ship. */
  void droppedOne() {
    bill.remove(1);
    warehouse.toPack = Math.max(0, warehouse.toPack - 1);
  }

  public void require(boolean holds, String rule) {
    if (!holds) {
      brokenRules.add(rule);
    }
  }

  boolean mustAccept(Outcome<?> outcome, String rule) {
    require(outcome.isAccepted(), rule);
    return outcome.isAccepted();
  }

  public String newId() {
    return "id-" + ++ids;
  }

  public Order order() {
    return engine.orders().find(id).orElseThrow();
  }

  StockLevel stock() {
    return engine.catalog().stockLevel(mug).orElseThrow();
  }

  /** Returns the recorded shipments that were not voided. */
  List<Shipment> shipments() {
    return orders.details(id).orElseThrow().shipments().stream()
        .filter(parcel -> parcel.voidedAt() == null)
        .toList();
  }

  /** Returns the coupons that the customer can use or claim. */
  List<IssuedCouponId> usableCoupons() {
    if (cart == Cart.CLAIMED_COUPON && isCouponOnOffer()) {
      return List.of(coupon);
    }
    return engine.coupons().issuedTo(user, IssuedCouponStatus.ISSUED, PAGE).items().stream()
        .map(issued -> issued.id())
        .toList();
  }

  boolean isCouponOnOffer() {
    return engine.coupons().find(campaign).orElseThrow().remaining() > 0;
  }

  /** Returns the units that the engine has left to ship. */
  long toShip() {
    return order().items().stream().mapToLong(OrderItem::toShip).sum();
  }

  /** Returns what the balance has paid for the first order, minus what it was credited. */
  long pointsSpent() {
    long balance = engine.balances().find(user).orElseThrow().amount().amount();
    return OPENING_POINTS
        - balance
        - clerk.invoices.stream().mapToLong(each -> each.collected).sum();
  }

  long outstanding(OrderId order) {
    return engine.orders().account(order).orElseThrow().outstanding().amount();
  }

  /** Returns how much more the shop has than its bill says. */
  long surplus() {
    return provider.holds() + pointsSpent() - bill.total();
  }

  long owed() {
    return engine.payments().pendingRefunds(id).stream()
        .mapToLong(refund -> refund.amount().amount())
        .sum();
  }

  /** Describes the state without ids, versions and exact times, so that equal states merge. */
  public String state() {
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
            order.expiresAt() == null ? null : order.expiresAt().isAfter(clock.instant()),
            order.items(),
            order.holds(),
            order.termDays(),
            orders.metadata(id),
            stock(),
            orders.details(id).orElseThrow().shipments().stream()
                .map(each -> each.reference() + " " + warehouse.countedAt.isAfter(each.createdAt()))
                .toList(),
            engine.payments().pendingRefunds(id).stream()
                .map(each -> each.amount() + " " + error(each) + isAnHourAgo(each.createdAt()))
                .toList(),
            provider.wasOpened && engine.payments().openPayments(id).isEmpty(),
            LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).equals(FIRST_DAY),
            owedSince != null && isAnHourAgo(owedSince),
            pointsSpent(),
            successor != null,
            hasStoppedIssuing,
            hasCorrection,
            warehouse.state(),
            provider.state(),
            bill.state(),
            clerk.state(),
            brokenRules)
        .toString();
  }

  /** Returns a refund's last error without the random idempotency key. */
  private static String error(PendingRefund refund) {
    return String.valueOf(refund.lastError()).replaceAll("[-0-9a-f]{36}", "");
  }

  boolean isAnHourAgo(Instant time) {
    return Duration.between(time, clock.instant()).toHours() > 0;
  }

  /** Reads events from the commits, which is much cheaper than delivering them. */
  private final class EventSpy extends ForwardingStore {
    EventSpy(OrderingStore store) {
      super(store);
    }

    @Override
    public void commit(Changes changes) {
      commits++;
      super.commit(changes);
      for (EventRow event : changes.inserts(Table.EVENTS)) {
        if (event.type() == EventType.ORDER_PAID) {
          paidEvents.add(OrderId.of(event.subjectId()));
        } else if (event.type() == EventType.ORDER_REOPENED) {
          require(paidEvents.remove(OrderId.of(event.subjectId())), "only a paid order reopens");
        }
      }
    }
  }
}
