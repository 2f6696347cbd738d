package io.orderingengine.contract.payments;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.NotCorrectable;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.Reports;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests mistyped bank transfers. Each test starts with an unpaid order for the last unit, of 2,800.
 */
@Tag("storage")
abstract class PaymentCorrectionContract extends StoreContract {
  private static final String TRANSFER = "manual-SEPA-7";
  private static final Duration TERM = Duration.ofDays(14);
  private static final LocalDate FIRST_DAY = LocalDate.ofInstant(START, ZoneOffset.UTC);

  private ProductOptionId lp;
  private Checkout cart;
  private OrderId id;

  @BeforeEach
  void placeOrder() {
    lp = option(2_800, 1);
    cart = cart(user(9_000), lp, 1).payWithin(TERM).tax(TaxRates.percentIncluded(19));
    id = engine.orders().place(cart).orElseThrow().id();
  }

  private Order correct(long total) {
    return correct(engine, total).orElseThrow();
  }

  private Outcome<Order> correct(OrderingEngine on, long total) {
    return on.payments().correctPayment(id, TRANSFER, Money.of(total));
  }

  private void nextDay() {
    clock.advance(Duration.ofDays(1));
  }

  private List<EventType> events() {
    List<EventType> types = new CopyOnWriteArrayList<>();
    TestMaintenance.deliverEvents(engine, Delivery.to(event -> types.add(event.type())));
    return types.stream().filter(type -> type.name().startsWith("ORDER_")).toList();
  }

  private Totals totals(int day) {
    return engine
        .reports()
        .totals(FIRST_DAY.plusDays(day), FIRST_DAY.plusDays(day), ZoneOffset.UTC)
        .total();
  }

  private List<JournalLine> journal(int day) {
    return engine
        .reports()
        .journal(FIRST_DAY.plusDays(day), FIRST_DAY.plusDays(day), ZoneOffset.UTC)
        .toList();
  }

  private List<Object> books(int day) {
    LocalDate date = FIRST_DAY.plusDays(day);
    Reports reports = engine.reports();
    return List.of(
        totals(day),
        reports.taxes(date, date, ZoneOffset.UTC),
        reports.charges(date, date, ZoneOffset.UTC),
        reports.waived(date, date, ZoneOffset.UTC),
        journal(day).toString());
  }

  private void assertDay(int day, long orders, long sales, long chargebacks) {
    Totals totals = totals(day);
    assertThat(
            List.of(
                totals.orders(),
                totals.sales().total().amount(),
                totals.chargebacks().amount(),
                totals.revenue().total().amount()))
        .as("orders, sales, chargebacks and revenue of day %s", day)
        .containsExactly(orders, sales, chargebacks, sales - chargebacks);
  }

  private OrderingEngine overtakenBy(Runnable other) {
    var interleaving = new InterleavingStore(store);
    interleaving.beforeNextCommit(other);
    return engine(interleaving, clock);
  }

  @Test
  void reopenedOrderIsSoldAgainByItsRealPayment() {
    receive(engine, id, TRANSFER, 2_800);
    List<Object> closed = books(0);
    nextDay();

    Order reopened = correct(0);
    assertThat(reopened.state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    assertThat(reopened.expiresAt()).isEqualTo(clock.instant().plus(TERM));
    assertThat(correct(0)).isEqualTo(reopened);
    assertThat(receive(engine, id, TRANSFER, 2_800)).as("a repeated import").isEqualTo(reopened);
    List<Object> dayOfCorrection = books(1);
    nextDay();
    receive(engine, id, "manual-SEPA-8", 2_800);

    assertThat(events())
        .containsExactly(
            EventType.ORDER_PLACED,
            EventType.ORDER_PAID,
            EventType.ORDER_MONEY_CHANGED,
            EventType.ORDER_REOPENED,
            EventType.ORDER_PAID);
    assertThat(engine.orders().history(id))
        .extracting(OrderHistoryEntry::type)
        .containsExactly(
            OrderHistoryType.PLACED,
            OrderHistoryType.PAID,
            OrderHistoryType.PAYMENT_CORRECTED,
            OrderHistoryType.REOPENED,
            OrderHistoryType.PAID);
    assertThat(List.of(books(0), books(1))).containsExactly(closed, dayOfCorrection);
    assertDay(1, -1, -2_800, 0);
    assertDay(2, 1, 2_800, 0);
    assertThat(journal(1)).allMatch(line -> line.type() == JournalLine.Type.CORRECTION);
    assertThat(journal(1).stream().mapToLong(line -> line.manual().amount()).sum())
        .isEqualTo(-2_800);
    assertThat(journal(1).stream().mapToLong(line -> line.tax().amount()).sum()).isEqualTo(-447);
    assertThat(engine.audit().drifts()).isEmpty();
  }

  @Test
  void reopenedOrderExpiresAfterANewTermOfTheSameLength() {
    for (String payment : List.of("manual-1", "manual-2")) {
      receive(engine, id, payment, 2_800);
      clock.advance(Duration.ofDays(20));
      engine.payments().correctPayment(id, payment, Money.of(800)).orElseThrow();
    }
    clock.advance(TERM.minusSeconds(1));
    assertThat(expire(engine)).isZero();
    clock.advance(Duration.ofSeconds(1));

    assertThat(expire(engine)).isOne();
    assertThat(stock(lp)).isOne();
    assertThat(engine.payments().pendingRefunds(id))
        .extracting(refund -> refund.amount().amount())
        .containsExactly(800L, 800L);
    assertThat(engine.orders().account(id).orElseThrow().sales()).isEqualTo(Money.ZERO);
  }

  @Test
  void cashOnDeliveryIsAnUnpaidInvoiceAgain() {
    engine.orders().acceptUnpaid(id).orElseThrow();
    receive(engine, id, TRANSFER, 2_800);
    assertThat(correct(0).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    engine.orders().ship(id).orElseThrow();
    receive(engine, id, "manual-cash", 2_800);
    engine.payments().correctPayment(id, "manual-cash", Money.ZERO).orElseThrow();

    assertThat(TestReads.openInvoices(engine, PageRequest.oldestFirst(9)).items())
        .map(Order::id)
        .containsExactly(id);
    assertThat(engine.orders().returnUnpaid(id).orElseThrow().state())
        .isEqualTo(OrderState.CANCELLED);
    assertDay(0, 0, 0, 0);
  }

  @Test
  void mistypedAmountLosesItsRefundInStepsAndIsNoChargeback() {
    receive(engine, id, TRANSFER, 280_000);
    correct(3_000);
    assertThat(engine.payments().pendingRefunds(id))
        .extracting(PendingRefund::amount)
        .containsExactly(Money.of(200));

    assertThat(correct(2_800).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);

    assertThat(engine.payments().pendingRefunds(id)).isEmpty();
    assertThat(events())
        .containsOnlyOnce(EventType.ORDER_PAID)
        .doesNotContain(EventType.ORDER_REOPENED);
    assertDay(0, 1, 2_800, 0);
    assertThat(engine.payments().history(id).get(1).event().id()).startsWith("corrected-");
  }

  @Test
  void orderThatHasShippedOwesTheMissingAmountAsAChargeback() {
    receive(engine, id, TRANSFER, 5_000);
    engine.orders().ship(id).orElseThrow();
    nextDay();

    Order order = correct(2_000);

    assertThat(List.of(order.state(), order.toPay()))
        .containsExactly(OrderState.PAYMENT_REVERSED, Money.of(800));
    assertDay(1, 0, 0, 800);
  }

  @Test
  void cancelledOrderLosesOnlyItsPendingRefund() {
    receive(engine, id, TRANSFER, 2_800);
    engine.orders().cancel(id).orElseThrow();
    nextDay();

    assertThat(correct(0).toPay()).isEqualTo(Money.ZERO);

    assertThat(engine.payments().pendingRefunds(id)).isEmpty();
    assertDay(1, 0, 0, 0);
  }

  @Test
  void onlyAManualPaymentOfTheOrderCanBeLowered() {
    receive(engine, id, TRANSFER, 1_000);
    receive(engine, id, "pi_1", 1_000);
    Payments payments = engine.payments();
    OrderId other = engine.orders().place(cart(cart.userId(), option(5, 1), 1)).orElseThrow().id();

    assertRejected(() -> correct(engine, 1_001), new NotCorrectable(id, TRANSFER));
    assertRejected(
        () -> payments.correctPayment(id, "pi_1", Money.ZERO), new NotCorrectable(id, "pi_1"));
    assertRejected(
        () -> payments.correctPayment(other, TRANSFER, Money.ZERO),
        new NotCorrectable(other, TRANSFER));
    assertBadArgument(() -> correct(-1), "total", "-1");
    correct(0);
    assertRejected(
        () -> payments.record(other, PaymentEvent.received(TRANSFER, Money.of(5))),
        new PaymentOfAnotherOrder(TRANSFER, id));
  }

  @Test
  void couponOfAReopenedOrderCannotChangeEvenIfItsLookupIsOlder() {
    IssuedCouponId coupon = issued(cart.userId(), 100);
    OrderingEngine late =
        overtakenBy(
            () -> {
              receive(engine, id, TRANSFER, 2_800);
              correct(0);
            });
    var refusal = new CouponNotChangeable(id, CouponNotChangeable.Cause.REOPENED);

    assertThat(late.orders().applyCoupon(id, coupon).rejection()).contains(refusal);
    assertRejected(() -> engine.orders().applyCoupon(id, coupon), refusal);
  }

  @Test
  void realPaymentThatOvertakesTheCorrectionKeepsTheOrderPaid() {
    receive(engine, id, TRANSFER, 2_800);

    Order order =
        correct(overtakenBy(() -> receive(engine, id, "manual-real", 2_800)), 0).orElseThrow();

    assertThat(order.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.payments().pendingRefunds(id)).isEmpty();
    assertThat(events()).containsOnlyOnce(EventType.ORDER_PAID);
  }

  @Test
  void duplicateThatAFasterClockHasRecordedStillCoversTheOrder() {
    receive(engine, id, TRANSFER, 2_800);
    clock.advance(Duration.ofMinutes(10));
    receive(engine, id, "pi_1", 2_800);
    clock.advance(Duration.ofSeconds(-4));

    correct(0);

    assertDay(0, 1, 2_800, 0);
  }

  @Test
  void duplicateThatWasRefundedDoesNotKeepTheOrderPaid() {
    receive(engine, id, TRANSFER, 2_800);
    receive(engine, id, "manual-duplicate", 2_800);
    engine
        .payments()
        .recordManualRefund(engine.payments().pendingRefunds(id).get(0).id())
        .orElseThrow();
    correct(400);
    receive(engine, id, "pi_2", 2_400);

    assertThat(correct(0).state()).isEqualTo(OrderState.AWAITING_PAYMENT);
  }

  @Test
  void clockThatIsBehindOrStandsStillCausesNoChargeback() {
    engine.orders().payFromBalance(id, Money.of(300)).orElseThrow();
    for (int step = 0; step < 6; step++) {
      receive(engine, id, "manual-" + step, 2_500);
      clock.advance(Duration.ofSeconds(step % 2 * -3));
      engine.payments().correctPayment(id, "manual-" + step, Money.ZERO).orElseThrow();
      clock.advance(Duration.ofSeconds(step % 3 == 0 ? 9 : 0));
    }
    engine.orders().pay(id).orElseThrow();

    assertDay(0, 1, 2_800, 0);
    assertThat(totals(0).recovered().total()).isEqualTo(Money.ZERO);
  }

  @Test
  void buyerHasAWeekToPayWhatAWrongTransferHadCovered() {
    Checkout byCard = cart(user(0), option(2_376, 1), 1);
    id = engine.orders().place(byCard).orElseThrow().id();
    receive(engine, id, TRANSFER, 1_000);
    receive(engine, id, "card", 1_376);
    nextDay();

    assertThat(correct(0).expiresAt()).isEqualTo(clock.instant().plus(Duration.ofDays(7)));
    clock.advance(Duration.ofDays(7).minusSeconds(1));
    assertThat(expire(engine)).isZero();
    assertThat(receive(engine, id, "rest", 1_000).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }
}
