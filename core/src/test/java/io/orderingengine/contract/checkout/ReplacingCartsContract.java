package io.orderingengine.contract.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.order.AlreadyReplaced;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NotReplaceable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Quote;
import io.orderingengine.order.TooManyReplacements;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests carts that replace an order. Ada's order has the last pot, the last use of a code, her
 * whole purchase limit and all her points.
 */
abstract class ReplacingCartsContract extends AbstractInvoiceContract {
  private static final Money POINTS = Money.of(300);

  private ProductOptionId pot;
  private CouponId code;

  @BeforeEach
  void orderTheLastPot() {
    ada = user(POINTS.amount());
    pot = option(3_000, 1);
    engine.catalog().limitPerCustomer(List.of(pot), 1).orElseThrow();
    code = coupon(100, 1);
    order = place(potCart()).orElseThrow().id();
  }

  private Checkout potCart() {
    return cart(ada, pot, 1).claimCoupon(code).fromBalance(POINTS);
  }

  private Checkout withMug() {
    return potCart().item(mug, 1);
  }

  private Outcome<Order> place(Checkout cart) {
    return engine.orders().place(cart);
  }

  private Order replace() {
    return place(withMug().replacing(order)).orElseThrow();
  }

  private long codesLeft() {
    return engine.coupons().find(code).orElseThrow().remaining();
  }

  private List<OrderId> liveOrders() {
    return engine
        .orders()
        .forUser(ada)
        .page(OrderQuery.all(), PageRequest.oldestFirst(100))
        .items()
        .stream()
        .filter(each -> each.status() != OrderStatus.CANCELLED)
        .map(Order::id)
        .toList();
  }

  private Map<OrderId, OrderId> successors(OrderId... ids) {
    return engine.orders().forUser(ada).successors(List.of(ids));
  }

  private void payFromBalance() {
    engine.balances().topUp(ada, Money.of(2_600)).orElseThrow();
    engine.orders().pay(order).orElseThrow();
  }

  private void assertRefused(Checkout cart, Rejection reason) {
    assertRejected(() -> place(cart), reason);
    assertThat(engine.orders().quotePlace(cart).problems()).startsWith(reason);
  }

  private void assertNotReplaceable(OrderState state) {
    assertRefused(withMug().replacing(order), new NotReplaceable(order, state));
  }

  @Test
  @Tag("storage")
  void unitsCodeLimitAndPointsServeTheNewCart() {
    assertThat(engine.orders().quotePlace(withMug()).problems())
        .extracting(Rejection::code)
        .containsExactly(
            "OUT_OF_STOCK",
            "CUSTOMER_LIMIT_REACHED",
            "COUPON_ALREADY_USED",
            "INSUFFICIENT_BALANCE");
    List<Row> before = rows();
    Quote quote = engine.orders().quotePlace(withMug().replacing(order));
    assertThat(rows()).isEqualTo(before);

    Order next = replace();

    reopen();
    assertThat(quote.problems()).isEmpty();
    assertThat(next.toPay()).isEqualTo(quote.fromProvider()).isEqualTo(Money.of(3_100));
    assertThat(engine.orders().find(next.id())).contains(next);
    assertThat(current().state()).isEqualTo(OrderState.CANCELLED);
    assertThat(List.of(stock(pot), codesLeft(), balance(ada))).containsOnly(0L);
  }

  @Test
  void rejectedCartLeavesTheOldOrderInForce() {
    assertRefused(potCart().item(pot, 1).replacing(order), new OutOfStock(pot, 2, 1));
    assertRefused(
        potCart().fromBalance(Money.of(301)).replacing(order),
        new InsufficientBalance(ada, Money.of(301), POINTS));
    engine.catalog().adjustStock(pot, 5).orElseThrow();
    assertRefused(potCart().item(pot, 1).replacing(order), new CustomerLimitReached(pot, 2, 1));
  }

  @Test
  void unitThatACountDidNotFindIsNotSoldAgain() {
    engine.catalog().setStockOnHand(pot, 0).orElseThrow();

    assertRefused(withMug().replacing(order), new OutOfStock(pot, 1, 0));
    place(cart(ada, mug, 1).replacing(order)).orElseThrow();
    assertThat(engine.catalog().stockLevel(pot)).contains(new StockLevel(pot, 0, 0, 0, 0));
  }

  @Test
  void newCartInheritsNothingAndHasTodaysPrices() {
    Checkout first = potCart().externalId("cart-1").metadata("address", "1 Main St");
    order = place(first.replacing(order)).orElseThrow().id();
    engine.catalog().changePrice(pot, Money.of(3_200)).orElseThrow();
    clock.advance(Duration.ofMinutes(10));

    assertThat(place(first.replacing(order)).rejection()).containsInstanceOf(ExternalIdTaken.class);
    Order next = place(cart(ada, pot, 1).replacing(order)).orElseThrow();

    assertThat(next.toPay()).isEqualTo(Money.of(3_200));
    assertThat(next.expiresAt()).isEqualTo(clock.instant().plus(UNPAID_FOR));
    assertThat(next.externalId()).isNull();
    assertThat(engine.orders().metadata(next.id())).isEmpty();
    assertThat(codesLeft()).isOne();
    assertThat(balance(ada)).isEqualTo(300);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void codePassesToTheNewOrderAndIsReleasedWithIt(boolean byIssuedId) {
    Checkout cart = byIssuedId ? withMug().coupon(current().issuedCouponId()) : withMug();
    order = place(cart.replacing(order)).orElseThrow().id();
    assertThat(codesLeft()).isZero();

    cancel();

    assertThat(codesLeft()).isOne();
    assertThat(engine.coupons().findIssued(code, ada)).isEmpty();
  }

  @Test
  void codeOfAClosedCampaignStillServesTheNewCart() {
    Instant end = START.plusSeconds(60);
    NewCoupon terms = NewCoupon.of(Money.of(200), 1).issueUntil(end);
    code = engine.coupons().create(terms).orElseThrow().id();
    order = replace().id();
    clock.advance(Duration.ofMinutes(2));

    assertThat(replace().discountAmount()).isEqualTo(Money.of(200));
  }

  @Test
  void anotherCodeReleasesTheFirstCode() {
    Order next = place(withMug().claimCoupon(coupon(250, 1)).replacing(order)).orElseThrow();

    assertThat(next.discountAmount()).isEqualTo(Money.of(250));
    assertThat(codesLeft()).isOne();
    assertThat(engine.coupons().findIssued(code, ada)).isEmpty();
  }

  @Test
  void anotherCouponReleasesTheCodeAndHeldCouponStaysWithItsCustomer() {
    IssuedCouponId own = issued(ada, 250);
    for (int i = 0; i < 2; i++) {
      order = place(withMug().coupon(own).replacing(order)).orElseThrow().id();
      assertThat(current().discountAmount()).isEqualTo(Money.of(250));
      assertThat(codesLeft()).isOne();
      assertThat(isUsable(own)).isFalse();
    }

    replace();

    assertThat(codesLeft()).isZero();
    assertThat(isUsable(own)).isTrue();
  }

  @Test
  void codeThatWasIssuedDuringTheCallStaysWithItsCustomer() {
    Runnable race =
        () -> {
          engine.orders().removeCoupon(order).orElseThrow();
          engine.coupons().issue(code, ada).orElseThrow();
        };
    try (OrderingEngine slow = overtakenBy(race)) {
      order = slow.orders().place(withMug().replacing(order)).orElseThrow().id();
    }

    assertThat(isUsable(cancel().issuedCouponId())).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void cartIsPlacedLikeAnyOtherIfTheOrderHasEnded(boolean hasExpired) {
    if (hasExpired) {
      clock.advance(UNPAID_FOR);
      expire(engine);
    } else {
      cancel();
    }
    Order ended = current();

    Order next = replace();

    assertThat(current()).isEqualTo(ended);
    assertThat(successors(order)).isEmpty();
    assertThat(engine.orders().history(next.id()).get(0).replaces()).isEmpty();
    assertRefused(withMug().replacing(order), new OutOfStock(pot, 1, 0));
  }

  @Test
  void overdueOrderIsReplacedUntilItExpires() {
    clock.advance(UNPAID_FOR);

    OrderId next = replace().id();

    assertThat(successors(order)).containsExactly(Map.entry(order, next));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2_600})
  void orderThatHasReceivedMoneyFromAProviderStays(long amount) {
    received("c", amount);

    assertNotReplaceable(amount == 1 ? OrderState.AWAITING_PAYMENT : OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void orderThatACardHasPaidAfterTheBalanceStays() {
    payFromBalance();
    received("c", 2_600);

    assertNotReplaceable(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void refundedPaymentKeepsItsOrderToo() {
    received("c", 100);
    record(PaymentEvent.refunded("c", "re", Money.of(100)));

    assertNotReplaceable(OrderState.AWAITING_PAYMENT);
  }

  @Test
  void invoiceStays() {
    engine.orders().acceptUnpaid(order).orElseThrow();

    assertNotReplaceable(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void orderThatTheBalanceHasPaidStays() {
    payFromBalance();

    assertNotReplaceable(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void shippedOrderStays() {
    payFromBalance();
    engine.orders().ship(order).orElseThrow();

    assertNotReplaceable(OrderState.SHIPPED);
  }

  @Test
  void freeOrderIsPaidAndKeepsItsCode() {
    Checkout free = potCart().addDiscount(Money.of(2_900));
    order = place(free.replacing(order)).orElseThrow().id();
    assertThat(balance(ada)).isEqualTo(300);
    assertRefused(
        withMug().replacing(order), new NotReplaceable(order, OrderState.AWAITING_SHIPMENT));

    assertThat(isUsable(cancel().issuedCouponId())).isTrue();
  }

  @Test
  @Tag("storage")
  void secondTabLearnsTheSuccessor() {
    OrderId next = replace().id();
    reopen();

    assertRefused(cart(ada, mug, 1).replacing(order), new AlreadyReplaced(order, next));
    engine.orders().cancel(next).orElseThrow();
    assertRefused(cart(ada, mug, 1).replacing(order), new AlreadyReplaced(order, next));
  }

  @Test
  void orderOfSomebodyElseIsNotFound() {
    OrderId missing = OrderId.of(999_999_999);
    UserId bob = user(0);

    assertRefused(cart(bob, mug, 1).replacing(order), new OrderNotFound(order));
    assertRefused(withMug().replacing(missing), new OrderNotFound(missing));
    replace();
    assertRejected(
        () -> engine.orders().place(cart(bob, mug, 1).replacing(order), "k"),
        new OrderNotFound(order));
    assertThat(engine.orders().forUser(bob).successors(List.of(order))).isEmpty();
  }

  @Test
  @Tag("storage")
  void guestsOrderServesTheCustomerAfterTheLogin() {
    UserId bob = user(100);
    Checkout bobs = withMug().user(bob).fromBalance(Money.of(100)).replacingOrderOf(ada, order);
    Quote quote = engine.orders().quotePlace(bobs);

    Order next = engine.orders().place(bobs, "k").orElseThrow();
    reopen();

    assertThat(quote.problems()).isEmpty();
    assertThat(next.userId()).isEqualTo(bob);
    assertThat(next.paymentAmount()).isEqualTo(quote.paymentAmount());
    assertThat(next.discountAmount()).isEqualTo(Money.of(100));
    assertThat(List.of(balance(ada), balance(bob), codesLeft())).containsExactly(300L, 0L, 0L);
    assertThat(successors(order)).containsExactly(Map.entry(order, next.id()));
    assertThat(engine.orders().place(bobs, "k").orElseThrow()).isEqualTo(next);
    assertRefused(cart(ada, mug, 1).replacing(order), new AlreadyReplaced(order, next.id()));

    engine.orders().cancel(next.id()).orElseThrow();
    assertThat(place(potCart()).isAccepted()).as("the code and the limit are free").isTrue();
  }

  @Test
  void doubleClickAfterTheLoginIsAReplayWhileTheSessionStillNamesTheGuest() {
    Checkout bobs = withMug().user(user(300));
    Order next = engine.orders().place(bobs.replacingOrderOf(ada, order), "k").orElseThrow();
    Checkout second = bobs.replacingOrderOf(ada, next.id());

    Outcome<Order> again = engine.orders().place(second, "k");

    assertThat(again.orElseThrow()).isEqualTo(next);
    assertThat(again.wasReplayed()).isTrue();
    assertRejected(() -> engine.orders().place(second, "other"), new OrderNotFound(next.id()));
  }

  @Test
  void usedKeyExcusesAWrongOwnerOnlyForItsOwnOrder() {
    Checkout bobs = cart(user(0), mug, 1);
    engine.orders().place(bobs.replacingOrderOf(ada, order), "k").orElseThrow();
    OrderId other = place(bobs).orElseThrow().id();

    assertRejected(
        () -> engine.orders().place(bobs.replacingOrderOf(ada, other), "k"),
        new OrderNotFound(other));
  }

  @Test
  void historiesAndReportsCountOnlyTheNewOrder() {
    Checkout bobs = cart(user(2_900), pot, 1).claimCoupon(code).replacingOrderOf(ada, order);

    OrderId next = engine.orders().checkout(bobs).orElseThrow().id();

    assertThat(balanceChanges(order)).containsExactly(300L, -300L);
    assertThat(balanceChanges(next)).containsExactly(2_900L);
    assertThat(engine.orders().account(order).orElseThrow().sales()).isEqualTo(Money.ZERO);
    assertThat(totals().sales().total()).isEqualTo(Money.of(2_900));
    assertThat(totals().refunds().total()).isEqualTo(Money.ZERO);
    assertThat(engine.catalog().stockHistory(pot, PAGE).items())
        .extracting(StockEntry::units)
        .containsExactlyInAnyOrder(1L, -1L, 1L, -1L);
    assertThat(engine.catalog().bestSellers(Duration.ofDays(1), 9))
        .extracting(BestSeller::units)
        .as("the base class's two mugs, and the pot")
        .containsExactly(2L, 1L);
  }

  private List<Long> balanceChanges(OrderId id) {
    return engine.orders().history(id).stream()
        .map(entry -> entry.balanceChange().amount())
        .filter(amount -> amount != 0)
        .toList();
  }

  @Test
  void codeOfAnEndedCampaignPassesOnlyToItsOwnUser() {
    engine.coupons().stopIssuing(code).orElseThrow();
    Checkout bobs = cart(user(0), pot, 1).replacingOrderOf(ada, order);

    assertThat(engine.orders().quotePlace(withMug().replacingOrderOf(ada, order)).problems())
        .isEmpty();
    assertThat(place(bobs.claimCoupon(code)).rejection().map(Rejection::code))
        .contains("COUPON_NOT_OPEN");
    assertThat(liveOrders()).containsExactly(order);
    assertThat(place(bobs).isAccepted()).isTrue();
  }

  @Test
  void namedOwnerMustHaveAnUnpaidOrder() {
    UserId bob = user(0);
    assertRefused(withMug().replacingOrderOf(bob, order), new OrderNotFound(order));
    Checkout bobs = cart(bob, mug, 1).replacingOrderOf(ada, order);
    assertRefused(bobs.replacing(order), new OrderNotFound(order));

    payFromBalance();

    assertRefused(bobs, new NotReplaceable(order, OrderState.AWAITING_SHIPMENT));
  }

  @Test
  void openPaymentIsClosedAndLateMoneyIsRefundedOnce() {
    engine.payments().open(order, "c").orElseThrow();
    Order next = replace();
    List<CloseRequest> requests = new ArrayList<>();
    MaintenanceSettings.of(engine.maintenance())
        .paymentCloser(
            request -> {
              requests.add(request);
              return CloseResult.paid(List.of(PaymentEvent.received("c", Money.of(2_600))));
            });

    expire(engine);
    received("c", 2_600);

    assertThat(requests).containsExactly(new CloseRequest(order, "c", false));
    assertThat(pendingRefunds()).containsExactly("c 2600");
    assertThat(engine.orders().find(next.id())).contains(next);
  }

  @Test
  @Tag("storage")
  void historiesEventsAndMyOrdersNameTheReplacement() {
    OrderId first = order;
    order = replace().id();
    OrderId last = replace().id();
    engine.orders().cancel(last).orElseThrow();

    assertThat(successors(first, order, last)).isEqualTo(Map.of(first, order, order, last));
    assertThat(links(first, OrderHistoryEntry::replaces)).isEmpty();
    assertThat(links(order, OrderHistoryEntry::replaces)).containsExactly(first);
    assertThat(links(order, OrderHistoryEntry::replacedBy)).containsExactly(last);
    assertThat(links(last, OrderHistoryEntry::replacedBy)).isEmpty();
    assertThat(StoreInvariants.rows(store.queries(), Table.EVENTS))
        .filteredOn(event -> event.type() == EventType.ORDER_CANCELLED)
        .extracting(event -> OrderId.of(event.subjectId()), event -> event.toEvent().subtype())
        .containsExactlyInAnyOrder(
            tuple(first, EventSubtype.REPLACED),
            tuple(order, EventSubtype.REPLACED),
            tuple(last, null));
  }

  private List<OrderId> links(OrderId id, Function<OrderHistoryEntry, Optional<OrderId>> link) {
    return engine.orders().history(id).stream().map(link).flatMap(Optional::stream).toList();
  }

  @Test
  void onlyACheckoutFollowsTheLastReplacement() {
    for (int i = 0; i < Checkout.MAX_REPLACEMENTS; i++) {
      order = replace().id();
    }

    assertRefused(withMug().replacing(order), new TooManyReplacements(order));
    engine.balances().topUp(ada, Money.of(2_700)).orElseThrow();
    OrderId paid = engine.orders().checkout(cart(ada, pot, 1).replacing(order)).orElseThrow().id();
    assertThat(liveOrders()).containsExactly(paid);
  }

  @Test
  void paymentIsReportedBeforeTheNumberOfReplacements() {
    for (int i = 0; i < Checkout.MAX_REPLACEMENTS; i++) {
      order = replace().id();
    }
    received("c", 1);

    assertNotReplaceable(OrderState.AWAITING_PAYMENT);
  }

  @Test
  void doubleClickIsAReplayWhicheverOrderItNames() {
    Order next = engine.orders().place(withMug().replacing(order), "k").orElseThrow();
    OrderId other = place(cart(ada, mug, 1)).orElseThrow().id();

    for (OrderId named : List.of(order, next.id())) {
      Outcome<Order> again = engine.orders().place(withMug().replacing(named), "k");
      assertThat(again.wasReplayed()).isTrue();
      assertThat(again.orElseThrow()).isEqualTo(next);
    }
    assertRejected(
        () -> engine.orders().place(withMug().replacing(other), "k"), new KeyReused("k"));
    assertRejected(
        () -> engine.orders().place(potCart().replacing(order), "k"), new KeyReused("k"));
    assertThat(engine.orders().forUser(ada).findByKey("k")).contains(next);
  }

  @Test
  @Tag("storage")
  void paymentThatArrivesDuringTheCallKeepsItsOrder() {
    try (OrderingEngine slow = overtakenBy(() -> received("c", 2_600))) {
      assertThat(slow.orders().place(withMug().replacing(order), "k").rejection())
          .contains(new NotReplaceable(order, OrderState.AWAITING_SHIPMENT));
    }
    assertThat(liveOrders()).containsExactly(order);
  }

  @Test
  @Tag("storage")
  void rivalsNeverGetTheUnitOrTheCode() {
    UserId bob = user(0);
    List<Checkout> rivals = List.of(cart(bob, pot, 1), cart(bob, mug, 1).claimCoupon(code));
    var isDone = new AtomicBoolean();
    try (OrderingEngine other = anotherEngine().build()) {
      List<Boolean> hasWon =
          ConcurrentCallers.run(
              3, i -> i == 2 ? replaceRepeatedly(isDone) : tryUntil(isDone, other, rivals.get(i)));
      assertThat(hasWon).containsExactly(false, false, true);
    }
    assertThat(liveOrders()).containsExactly(order);
  }

  private boolean replaceRepeatedly(AtomicBoolean isDone) {
    try {
      for (int i = 0; i < 10; i++) {
        order = replace().id();
      }
      return true;
    } finally {
      isDone.set(true);
    }
  }

  private static boolean tryUntil(AtomicBoolean isDone, OrderingEngine shop, Checkout cart) {
    do {
      if (shop.orders().place(cart).isAccepted()) {
        return true;
      }
    } while (!isDone.get());
    return false;
  }

  @Test
  @Tag("storage")
  void oneOfSeveralTabsReplacesTheOrder() {
    Checkout cart = cart(ada, mug, 1).replacing(order);
    try (OrderingEngine other = anotherEngine().build()) {
      List<Outcome<Order>> tabs =
          ConcurrentCallers.run(
              6, i -> (i % 2 == 0 ? engine : other).orders().place(cart, "tab " + i));

      assertThat(liveOrders()).hasSize(1);
      assertThat(tabs)
          .filteredOn(outcome -> !outcome.isAccepted())
          .hasSize(5)
          .containsOnly(Outcome.rejected(new AlreadyReplaced(order, liveOrders().get(0))));
    }
  }
}
