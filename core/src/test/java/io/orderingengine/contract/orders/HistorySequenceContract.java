package io.orderingengine.contract.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.Totals;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the sequence of an order's history entries when the clock is frozen or moves backward
 * between commands.
 */
abstract class HistorySequenceContract extends StoreContract {
  private UserId ada;
  private OrderId order;

  @BeforeEach
  void placeWithPoints() {
    ada = user(1_000);
    Checkout cart = cart(ada, option(100, 10), 1).fromBalance(Money.of(40));
    order = engine.orders().place(cart).orElseThrow().id();
    clock.advance(Duration.ofMinutes(1));
  }

  private Orders behind() {
    clock.advance(Duration.ofSeconds(-1));
    return engine.orders();
  }

  private void sendRefunds() {
    MaintenanceSettings.of(engine.maintenance()).refundHandler(new FakeProvider());
    engine.maintenance().runOnce(MaintenanceTask.REFUNDS).orElseThrow();
  }

  /**
   * Returns each entry, formatted as {@code "<type> <amount> <balanceChange>/<providerChange>"}.
   */
  private List<String> history() {
    return engine.orders().history(order).stream()
        .map(
            entry ->
                "%s %s %s/%s"
                    .formatted(
                        entry.type(),
                        entry.amount(),
                        entry.balanceChange(),
                        entry.providerChange()))
        .toList();
  }

  @Test
  void balanceCreditIsAttributedToRefundEntryWhenRefundIsSentImmediately() {
    receive(engine, order, "card", 60);
    engine.orders().refundGoodwill(order, Money.of(70)).orElseThrow();
    sendRefunds();

    assertThat(history()).endsWith("REFUNDED 70 -10/-60", "REFUND_SENT 60 0/0");
  }

  @Test
  void balanceCreditIsAttributedToCancellationAfterDuplicatePayment() {
    engine.orders().pay(order).orElseThrow();
    clock.advance(Duration.ofMinutes(1));
    receive(engine, order, "card", 60);
    engine.orders().cancel(order).orElseThrow();

    assertThat(history()).contains("PAYMENT_RECEIVED 60 0/0", "CANCELLED 100 -100/0");
  }

  @Test
  void reductionOfBalancePaymentIsListedSeparatelyFromCouponChange() {
    engine.orders().applyCoupon(order, issued(ada, 10)).orElseThrow();
    engine.orders().payFromBalance(order, Money.of(15)).orElseThrow();

    assertThat(history()).endsWith("COUPON_CHANGED 90 0/0", "RETURNED_TO_BALANCE 25 -25/0");
  }

  @Test
  void paymentAfterSettledChargebackIsShownWithBalanceCredit() {
    receive(engine, order, "card", 60);
    engine
        .payments()
        .record(order, PaymentEvent.reversed("card", "dp", Money.of(60)))
        .orElseThrow();
    engine.orders().pay(order).orElseThrow();
    receive(engine, order, "transfer", 60);

    assertThat(history()).endsWith("PAYMENT_RECEIVED 60 60/0", "PAYMENT_RECEIVED 60 -60/60");
  }

  @Test
  void chargebackReasonIsNotAttributedToRefund() {
    receive(engine, order, "card", 100);
    var chargeback = PaymentEvent.reversed("card", "dp", Money.of(10));
    engine.payments().withReason("ticket").record(order, chargeback).orElseThrow();
    sendRefunds();

    assertThat(engine.orders().history(order))
        .filteredOn(entry -> entry.reason() != null)
        .extracting(OrderHistoryEntry::type)
        .containsExactly(OrderHistoryType.CHARGED_BACK);
  }

  @Test
  void acceptedShippedAndVoidedEntriesAreListedInCallOrder() {
    behind().acceptUnpaid(order).orElseThrow();
    behind().ship(order).orElseThrow();
    behind()
        .voidShipment(order, engine.orders().details(order).orElseThrow().shipments().get(0).id())
        .orElseThrow();

    assertThat(history()).endsWith("ACCEPTED 0 0/0", "SHIPPED 0 0/0", "SHIPMENT_VOIDED 0 0/0");
  }

  @Test
  void couponChangeIsListedBeforeAcceptanceAndPayment() {
    behind().applyCoupon(order, issued(ada, 10)).orElseThrow();
    behind().acceptUnpaid(order).orElseThrow();
    behind().pay(order).orElseThrow();

    assertThat(history()).endsWith("COUPON_CHANGED 90 0/0", "ACCEPTED 0 0/0", "PAID 50 50/0");
  }

  @Test
  void priceInHistoryIsNeverNegativeAfterCouponChanges() {
    behind().applyCoupon(order, issued(ada, 55)).orElseThrow();
    clock.advance(Duration.ofMinutes(1));
    behind().removeCoupon(order).orElseThrow();
    behind().applyCoupon(order, issued(ada, 50)).orElseThrow();

    assertThat(history()).endsWith("COUPON_CHANGED 100 0/0", "COUPON_CHANGED 50 0/0");
  }

  @Test
  void balanceCreditIsListedAfterItsDebit() {
    clock.set(START);
    behind().cancel(order).orElseThrow();

    assertThat(history()).endsWith("PAYMENT_RECEIVED 40 40/0", "CANCELLED 40 -40/0");
  }

  @Test
  void changesThatMoveNoMoneyAreNamed() {
    Instant first = START.plus(Duration.ofDays(1));
    Instant second = START.plus(Duration.ofDays(2));
    engine.orders().changeDeadline(order, first).orElseThrow();
    engine.orders().changeDeadline(order, first).orElseThrow();
    engine.orders().withReason("asked").changeDeadline(order, second).orElseThrow();
    receive(engine, order, "card", 70); // the suite allows a version without event beside a refund
    engine.orders().ship(order).orElseThrow();
    clock.advance(Duration.ofMinutes(1));
    long parcel = engine.orders().details(order).orElseThrow().shipments().get(0).id();
    engine.orders().withReason("typo").changeShipmentReference(order, parcel, "1Z").orElseThrow();

    assertThat(engine.orders().history(order))
        .filteredOn(entry -> entry.type() == OrderHistoryType.OTHER_CHANGE)
        .extracting(entry -> entry.reference() + ", " + entry.reason())
        .containsExactly(
            "deadline " + first + ", null",
            "deadline " + second + ", asked",
            "shipment reference, typo");
  }

  @Test
  @Tag("storage")
  void creditFollowsItsCancellationOnAClockThatStands() {
    assertCreditFollowsCancellation(Duration.ZERO);
  }

  @Test
  @Tag("storage")
  void creditFollowsItsCancellationOnAClockThatIsBehind() {
    assertCreditFollowsCancellation(Duration.ofMinutes(1));
  }

  @Test
  void creditFollowsItsCancellationOnAClockThatIsHoursBehind() {
    assertCreditFollowsCancellation(Duration.ofHours(3));
  }

  private void assertCreditFollowsCancellation(Duration lag) {
    receive(engine, order, "manual-1", 60);
    clock.advance(lag);
    try (OrderingEngine other = engine(store, clock)) {
      receive(other, order, "duplicate", 60);
    }
    clock.advance(lag.multipliedBy(-2));
    engine.orders().asStoreCredit().cancel(order).orElseThrow();

    assertThat(history())
        .endsWith(
            "PAID 60 0/60",
            "PAYMENT_RECEIVED 60 0/0",
            "CANCELLED 100 -40/-60",
            "STORE_CREDIT 60 0/0");
    assertThat(totals().refunds().total()).isEqualTo(Money.of(100));
    assertThat(totals().recovered().total()).isEqualTo(Money.ZERO);
  }

  @Test
  @Tag("storage")
  void twoEnginesKeepTheSequenceOfOneInstant() {
    try (OrderingEngine other = engine(store, clock)) {
      order = engine.orders().place(unpaidCart()).orElseThrow().id();
      other.orders().waive(order, Money.of(200), "waiver").orElseThrow();
      receive(engine, order, "card", 1_000);

      assertThat(history()).endsWith("REFUNDED 200 0/0", "PAID 1000 0/800");
      assertThat(totals().recovered().total()).isEqualTo(Money.ZERO);
    }
  }

  @Test
  void failureOfAnotherEnginesRefundPrecedesItsCredit() {
    order = engine.balances().placeTopUp(ada, Money.of(3_000), "top-up").orElseThrow().id();
    try (OrderingEngine other = engine(store, clock)) {
      receive(other, order, "card", 3_000);
      var refunded = PaymentEvent.refunded("card", "re", Money.of(500));
      other.payments().record(order, refunded).orElseThrow();
    }
    clock.advance(Duration.ofSeconds(5));
    var failed = PaymentEvent.refundFailed("card", "re", Money.of(500));
    engine.payments().record(order, failed).orElseThrow();

    assertThat(List.of(totals().refunds().total(), totals().recovered().total()))
        .containsOnly(Money.ZERO);
  }

  @Test
  void ordinaryOrderKeepsTheTimeOfAClockThatStands() {
    order = engine.orders().place(unpaidCart()).orElseThrow().id();
    receive(engine, order, "card", 1_000);
    Order shipped = engine.orders().ship(order).orElseThrow();
    engine.orders().refundGoodwill(order, Money.of(100)).orElseThrow();

    assertThat(List.of(shipped.payment().paidAt(), shipped.shippedAt()))
        .containsOnly(clock.instant());
    assertThat(engine.orders().history(order))
        .extracting(OrderHistoryEntry::time)
        .containsOnly(clock.instant());
  }

  @Test
  void changeDoesNotFollowAClockThatWasDaysAhead() {
    try (OrderingEngine ahead = engine(store, new ContractClock(START.plus(Duration.ofDays(2))))) {
      ahead.orders().acceptUnpaid(order).orElseThrow();
    }

    assertThat(engine.orders().ship(order).orElseThrow().shippedAt()).isEqualTo(clock.instant());
  }

  private Checkout unpaidCart() {
    return cart(ada, option(1_000, 1), 1).fromBalance(Money.ZERO);
  }

  private Totals totals() {
    LocalDate day = LocalDate.ofInstant(START, ZoneOffset.UTC);
    return engine.reports().totals(day, day, ZoneOffset.UTC).total();
  }
}
