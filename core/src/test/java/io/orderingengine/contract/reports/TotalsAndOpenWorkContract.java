package io.orderingengine.contract.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Delivery;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.DayTotals;
import io.orderingengine.report.OpenWork;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.report.Reports;
import io.orderingengine.report.Shortage;
import io.orderingengine.report.Totals;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the reports of daily totals and of work that needs an operator. */
@Tag("storage")
abstract class TotalsAndOpenWorkContract extends StoreContract {
  private static final ZoneId SEOUL = ZoneId.of("Asia/Seoul");
  private static final LocalDate FIRST = LocalDate.of(2026, 3, 1);
  private static final PageRequest ALL = PageRequest.oldestFirst(10);
  private static final OpenWork NOTHING = new OpenWork(0, 0, 0, 0, 0, 0, 0);

  private UserId ada;
  private ProductOptionId mug;

  @BeforeEach
  void stockTheShop() {
    ada = user(1_000);
    mug = option(100, 1_000);
  }

  private static Amounts amounts(long balance, long provider) {
    return new Amounts(Money.of(balance), Money.of(provider));
  }

  private OrderId place(long fromBalance) {
    return engine
        .orders()
        .place(cart(ada, mug, 1).fromBalance(Money.of(fromBalance)))
        .orElseThrow()
        .id();
  }

  private OrderId payByCard(String payment) {
    return receive(engine, place(0), payment, 100).id();
  }

  private void chargeBack(OrderId order, String payment) {
    engine
        .payments()
        .record(order, PaymentEvent.reversed(payment, "dp", Money.of(100)))
        .orElseThrow();
  }

  private List<Totals> days(int first, int last) {
    return engine
        .reports()
        .totals(FIRST.withDayOfMonth(first), FIRST.withDayOfMonth(last), SEOUL)
        .days()
        .stream()
        .map(DayTotals::totals)
        .toList();
  }

  @Test
  void chargebackBeforeItsPaymentCountsOnTheDayOfThePayment() {
    OrderId order = place(0);
    engine.orders().cancel(order).orElseThrow();
    chargeBack(order, "card");
    clock.advance(Duration.ofDays(1));
    receive(engine, order, "card", 100);

    assertThat(days(2, 2)).extracting(Totals::chargebacks).containsExactly(Money.of(100));
    assertThat(days(1, 2))
        .extracting(Totals::chargebacks)
        .containsExactly(Money.ZERO, Money.of(100));
  }

  @Test
  void openedPaymentIsFoundButNotAsARecordedPayment() {
    OrderId order = place(0);
    engine.payments().open(order, "debit").orElseThrow();

    assertThat(engine.payments().findByOpenedPayment("debit").map(Order::id)).contains(order);
    assertThat(engine.payments().findByOpenedPayment("other")).isEmpty();
    assertThat(engine.orders().findByPaymentReference("debit")).isEmpty();
  }

  @Test
  void salesAreAttributedToPaymentDayInShopTimeZone() {
    Instant midnight = FIRST.plusDays(1).atStartOfDay(SEOUL).toInstant();
    clock.set(midnight.minusNanos(1_000));
    engine
        .orders()
        .checkout(cart(ada, mug, 2).coupon(issued(ada, 20)).addFee(Money.of(5)))
        .orElseThrow();
    OrderId byCard = place(30);
    clock.set(midnight);
    receive(engine, byCard, "card", 70);

    assertThat(days(1, 3))
        .containsExactly(
            new Totals(
                1,
                amounts(185, 0),
                Money.of(20),
                Money.of(5),
                Amounts.ZERO,
                Money.ZERO,
                Amounts.ZERO),
            new Totals(
                1, amounts(30, 70), Money.ZERO, Money.ZERO, Amounts.ZERO, Money.ZERO, Amounts.ZERO),
            Totals.ZERO);
    PeriodTotals year = engine.reports().totals(FIRST.minusDays(364), FIRST.plusDays(1), SEOUL);
    assertThat(year.total().sales()).isEqualTo(amounts(215, 70));
    assertThat(year.days().get(365)).isEqualTo(new DayTotals(FIRST.plusDays(1), days(2, 2).get(0)));
  }

  @Test
  void refundsAndChargebacksAreAttributedToTheDayTheyOccur() {
    OrderId split = receive(engine, place(30), "split", 70).id();
    OrderId disputed = payByCard("card");
    clock.advance(Duration.ofDays(1));
    engine.orders().refundGoodwill(split, Money.of(80)).orElseThrow();
    chargeBack(disputed, "card");
    clock.advance(Duration.ofDays(1));
    engine.orders().cancel(split).orElseThrow();
    engine.orders().pay(disputed).orElseThrow();

    assertThat(days(2, 3))
        .extracting(Totals::refunds, Totals::chargebacks, Totals::recovered, Totals::revenue)
        .containsExactly(
            tuple(amounts(10, 70), Money.of(100), Amounts.ZERO, amounts(-10, -170)),
            tuple(amounts(20, 0), Money.ZERO, amounts(100, 0), amounts(80, 0)));
    assertThat(days(2, 2)).containsExactly(days(1, 3).get(1));
  }

  @Test
  void reportOfOneDayIncludesStepsOfOrdersThatChangedAgainLater() {
    OrderId prepaid = engine.orders().checkout(cart(ada, mug, 1)).orElseThrow().id();
    OrderId card = payByCard("card");
    for (PaymentEvent event :
        List.of(
            PaymentEvent.refunded("card", "first", Money.of(30)),
            PaymentEvent.refundFailed("card", "first", Money.of(30)),
            PaymentEvent.refunded("card", "second", Money.of(20)))) {
      clock.advance(Duration.ofDays(1));
      engine.orders().refundGoodwill(prepaid, Money.of(10)).orElseThrow();
      engine.payments().record(card, event).orElseThrow();
    }

    assertThat(days(3, 3)).extracting(Totals::revenue).containsExactly(amounts(-10, 30));
  }

  @Test
  void abandonedOrdersAndDuplicatePaymentsAreNeitherSalesNorRefunds() {
    OrderId abandoned = place(30);
    receive(engine, payByCard("card"), "again", 100);
    clock.advance(UNPAID_FOR);
    expire(engine);
    receive(engine, abandoned, "late", 70);

    assertThat(days(1, 1))
        .containsExactly(
            new Totals(
                1,
                amounts(0, 100),
                Money.ZERO,
                Money.ZERO,
                Amounts.ZERO,
                Money.ZERO,
                Amounts.ZERO));
  }

  @Test
  void invalidPeriodIsRejectedWithFieldName() {
    Reports reports = engine.reports();
    assertBadArgument(() -> reports.totals(FIRST, FIRST.minusDays(1), SEOUL), "last", "1 to 366");
    assertBadArgument(() -> reports.totals(FIRST, FIRST.plusDays(366), SEOUL), "last", "1 to 366");
    assertBadArgument(() -> reports.totals(LocalDate.MIN, FIRST, SEOUL), "first", "1970");
    for (LocalDate extreme : List.of(LocalDate.EPOCH, LocalDate.of(9999, 12, 31))) {
      assertThat(reports.totals(extreme, extreme, SEOUL).total()).isEqualTo(Totals.ZERO);
    }
  }

  @Test
  void pendingRefundIsReportedAsStuckAfterOneHour() {
    OrderId order = payByCard("card");
    engine.orders().cancel(order).orElseThrow();
    clock.advance(Duration.ofMinutes(59));
    assertThat(engine.reports().openWork()).isEqualTo(NOTHING);
    clock.advance(Duration.ofMinutes(1));

    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(1, 0, 0, 0, 0, 0, 0));
    assertThat(engine.reports().stuckRefunds(ALL).items())
        .isEqualTo(engine.payments().pendingRefunds(order));
  }

  @Test
  void refundThatNeedsAnOperatorIsImmediatelyReportedAsStuck() {
    engine.orders().cancel(payByCard("card")).orElseThrow();
    MaintenanceSettings.of(engine.maintenance())
        .refundHandler(
            request -> {
              throw new IllegalStateException("timed out, so the outcome is unknown");
            });
    for (int run = 0; run < 2; run++) {
      var unused = engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
      clock.advance(Duration.ofMinutes(20));
    }

    assertThat(engine.reports().stuckRefunds(ALL).items())
        .extracting(PendingRefund::status)
        .containsExactly(PendingRefund.Status.NEEDS_OPERATOR);
  }

  @Test
  void chargedBackOrderIsListedOnlyWhileCustomerOwesMoney() {
    List<OrderId> orders = Stream.of("a", "b", "c", "d", "e").map(this::payByCard).toList();
    engine.orders().cancel(orders.get(1)).orElseThrow();
    engine
        .payments()
        .recordManualRefund(engine.payments().pendingRefunds(orders.get(1)).get(0).id())
        .orElseThrow();
    IntStream.range(0, 4).forEach(i -> chargeBack(orders.get(i), "abcd".substring(i, i + 1)));
    engine.orders().pay(orders.get(2)).orElseThrow();
    engine.orders().refundGoodwill(orders.get(3), Money.of(100)).orElseThrow();
    engine
        .payments()
        .record(orders.get(4), PaymentEvent.refunded("e", "re", Money.of(40)))
        .orElseThrow();

    assertThat(Page.stream(PageRequest.oldestFirst(1), engine.reports()::reversedOrders))
        .extracting(Order::id, Order::state, Order::toPay)
        .containsExactly(
            tuple(orders.get(0), OrderState.PAYMENT_REVERSED, Money.of(100)),
            tuple(orders.get(1), OrderState.CANCELLED, Money.of(100)));
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 2, 0, 0, 0, 1, 0));
  }

  @Test
  void orderIsNotListedAsReversedIfCancelledAfterChargeback() {
    OrderId order = payByCard("card");
    chargeBack(order, "card");
    engine.orders().cancel(order).orElseThrow();

    assertThat(engine.reports().reversedOrders(ALL).items()).isEmpty();
  }

  @Test
  void ordersAreOverdueOnlyIfMaintenanceShouldHaveCancelledThem() {
    OrderId forgotten = place(0);
    engine.payments().open(place(0), "in progress").orElseThrow();
    engine.orders().acceptUnpaid(place(0)).orElseThrow();
    clock.advance(UNPAID_FOR.plusMinutes(4));
    assertThat(engine.reports().openWork()).isEqualTo(NOTHING);
    clock.advance(Duration.ofMinutes(1));

    assertThat(engine.reports().overdueOrders(ALL).items())
        .extracting(Order::id)
        .containsExactly(forgotten);
    clock.advance(Duration.ofDays(60));
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 0, 2, 0, 0, 0, 0));
    expire(engine); // begins the grace period
    clock.advance(Duration.ofDays(60));
    expire(engine);
    assertThat(engine.reports().openWork()).isEqualTo(NOTHING);
  }

  @Test
  void shortageIsListedUntilOptionIsRestocked() {
    engine.orders().checkout(cart(ada, mug, 3)).orElseThrow();
    engine.catalog().setStockOnHand(mug, 1).orElseThrow();

    assertThat(engine.reports().shortages(ALL).items())
        .extracting(Shortage::optionId, Shortage::units, Shortage::countedAt)
        .containsExactly(tuple(mug, 2L, START));
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 0, 0, 1, 0, 0, 0));
    engine.catalog().adjustStock(mug, 2).orElseThrow();
    assertThat(engine.reports().openWork()).isEqualTo(NOTHING);
  }

  @Test
  void eventsBecomeDeadLettersOnlyAfterLastAttempt() {
    delayEvents();
    assertThat(engine.reports().openWork()).isEqualTo(NOTHING);
    clock.advance(Duration.ofMinutes(1));
    Delivery failing =
        Delivery.to(
            event -> {
              throw new IllegalStateException("closed");
            });
    deliverDespiteFailures(failing.attempts(2));

    List<DelayedEvents> dead = engine.events().delayed(ALL).items();
    assertThat(engine.reports().deadLetters(ALL).items()).isNotEmpty().isEqualTo(dead);
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 0, 0, 0, dead.size(), 0, 0));
  }
}
