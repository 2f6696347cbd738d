package io.orderingengine.contract.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.JournalInvariants;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.OrderPayments;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the journal's lines. The random books compare its sums with the other reports; see {@link
 * JournalInvariants}.
 */
abstract class JournalContract extends AbstractInvoiceContract {
  private static final LocalDate FIRST = LocalDate.ofInstant(START, ZoneOffset.UTC);

  private Stream<JournalLine> journal(int day) {
    return engine
        .reports()
        .journal(FIRST.plusDays(day), FIRST.plusDays(day), ZoneOffset.UTC)
        .filter(line -> line.userId().equals(ada));
  }

  /** Returns each line as "type providers manual topUps = balances held revenue tax". */
  private List<String> lines(int day) {
    return journal(day)
        .map(
            line ->
                "%s %s %s %s = %s %s %s %s"
                    .formatted(
                        line.type(),
                        line.providers(),
                        line.manual(),
                        line.topUps(),
                        line.balances(),
                        line.heldByOrders(),
                        line.revenue(),
                        line.tax()))
        .toList();
  }

  private void nextDay() {
    clock.advance(Duration.ofDays(1));
  }

  @Test
  void purchaseAndItsRefundAreOneLinePerMovement() {
    nextDay();
    order =
        engine
            .orders()
            .place(cart(ada, mug, 2).tax(TaxRates.percentAdded(10)).fromBalance(Money.of(100)))
            .orElseThrow()
            .id();
    received("c", 1_000);
    nextDay();
    engine.orders().withReason("dented").cancel(order).orElseThrow();
    List<String> whilePending = lines(2);
    nextDay();
    sendRefunds(request -> "re_1");

    assertThat(lines(0)).containsExactly("TOP_UP 0 0 5000 = 5000 0 0 0");
    assertThat(lines(1))
        .containsExactly("PAYMENT 0 0 0 = -100 100 0 0", "PAYMENT 1000 0 0 = 0 -100 1100 100");
    assertThat(lines(2))
        .containsExactly("CANCELLATION 0 0 0 = 100 1000 -1100 -100")
        .isEqualTo(whilePending);
    assertThat(journal(2)).map(JournalLine::reason).containsExactly("dented");
    assertThat(journal(3))
        .containsExactly(
            new JournalLine(
                clock.instant().plusNanos(2_000), // after the lease and the start of the attempt
                JournalLine.Type.REFUND_SENT,
                order,
                ada,
                "c",
                "re_1",
                null,
                Money.of(-1_000),
                Money.ZERO,
                Money.ZERO,
                Money.ZERO,
                Money.ZERO,
                Money.ZERO));
  }

  @Test
  void moneyThatBypassesTheProviderHasItsOwnColumns() {
    nextDay();
    received("manual-transfer", 1_000);
    refund(300);
    engine.payments().recordManualRefund(pending().get(0).id()).orElseThrow();
    nextDay();
    engine.balances().withReason("gift").topUp(ada, Money.of(70)).orElseThrow();
    engine.balances().withdraw(ada, Money.of(20)).orElseThrow();

    assertThat(lines(1))
        .containsExactly(
            "PAYMENT 0 1000 0 = 0 0 1000 0",
            "REFUND 0 0 0 = 0 300 -300 0",
            "REFUND_SENT 0 -300 0 = 0 -300 0 0");
    assertThat(lines(2))
        .containsExactly("TOP_UP 0 0 70 = 70 0 0 0", "WITHDRAWAL 0 0 -20 = -20 0 0 0");
    assertThat(journal(2)).map(JournalLine::reason).containsExactly("gift", null);
  }

  @Test
  void manualRefundOfACardPaymentIsNotTheProvidersMoney() {
    received("c", 1_000);
    refund(300);
    nextDay();
    engine.payments().recordManualRefund(pending().get(0).id()).orElseThrow();

    assertThat(lines(1)).containsExactly("REFUND_SENT 0 -300 0 = 0 -300 0 0");
  }

  @Test
  void wonDisputeIsNoPayment() {
    received("c", 1_000);
    nextDay();
    reversed("dp", 1_000);
    reinstated("won", 1_000);

    assertThat(journal(1))
        .map(JournalLine::type)
        .containsExactly(JournalLine.Type.CHARGEBACK, JournalLine.Type.REINSTATEMENT);
  }

  @Test
  void storeCreditIsNoTopUpAndGoesBackInOneLine() {
    received("c", 1_000);
    nextDay();
    engine.orders().asStoreCredit().cancel(order).orElseThrow();
    nextDay();
    engine.payments().refundStoreCredit(order, Money.of(150), order + "/back").orElseThrow();

    assertThat(lines(1))
        .containsExactly(
            "CANCELLATION 0 0 0 = 0 1000 -1000 0", "STORE_CREDIT 0 0 0 = 1000 -1000 0 0");
    assertThat(lines(2)).containsExactly("STORE_CREDIT_WITHDRAWN 0 0 0 = -150 150 0 0");
  }

  @Test
  void topUpByCardAndItsPayoutAreNoSales() {
    cancel();
    nextDay();
    order = engine.balances().placeTopUp(ada, Money.of(2_000), "top-up").orElseThrow().id();
    received("c", 2_000);
    engine.balances().payOut(ada, Money.of(800), "out").orElseThrow();
    nextDay();
    sendRefunds();

    assertThat(lines(1))
        .containsExactly("TOP_UP 2000 0 0 = 2000 0 0 0", "PAYOUT 0 0 0 = -800 800 0 0");
    assertThat(lines(2)).containsExactly("REFUND_SENT -800 0 0 = 0 -800 0 0");
  }

  @Test
  void raisedTotalCountsEachIncreaseOnItsOwnDay() {
    accept(cart(ada, mug, 2));
    nextDay();
    received("c", 400);
    Instant first = clock.instant();
    nextDay();
    received("c", 1_000);

    assertThat(engine.reports().paymentEvents(FIRST, FIRST.plusDays(2), ZoneOffset.UTC))
        .flatMap(OrderPayments::events)
        .map(each -> each.event().amount().amount(), RecordedPaymentEvent::recordedAt)
        .containsExactly(tuple(400L, first), tuple(600L, clock.instant()));
    assertThat(engine.reports().paymentEvents(FIRST.plusDays(1), FIRST.plusDays(1), ZoneOffset.UTC))
        .map(each -> each.order().id(), each -> each.events().size())
        .containsExactly(tuple(order, 1));
    assertThat(lines(1)).containsExactly("PAYMENT 400 0 0 = 0 400 0 0");
    assertThat(lines(2)).containsExactly("PAYMENT 600 0 0 = 0 -400 1000 0");
  }

  @Test
  void expiredOrderIsNoSaleAfterAWriteOff() {
    Money price = Money.of(1_000);
    nextDay();
    engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow();
    received("c", 1_000);
    sendRefunds();
    reversed("dp", 1_000);
    engine.payments().writeOff(order).orElseThrow();
    engine.payments().collect(order, order + "/collect").orElseThrow();
    record(PaymentEvent.reversed("second", "dp2", price));
    received("second", 1_000);

    OrderAccount account = engine.orders().account(order).orElseThrow();
    assertThat(List.of(account.sales(), account.revenue())).containsOnly(Money.ZERO);
    assertThat(totalsOfDay(1).orders()).isZero();
  }

  @Test
  void importedTopUpThatNamesAnOrderHasNoProvider() {
    nextDay();
    var rows = Changes.builder();
    rows.insert(
        Table.BALANCE_HISTORIES,
        new BalanceHistoryRow(
            2_000_000_000,
            ada.value(),
            null,
            70,
            BalanceEntryType.TOP_UP,
            clock.instant(),
            order.value(),
            null));
    rows.insert(
        Table.BALANCE_HISTORIES,
        new BalanceHistoryRow(
            2_000_000_001,
            ada.value(),
            null,
            -70,
            BalanceEntryType.WITHDRAWAL,
            clock.instant(),
            order.value(),
            null));
    store.commit(rows.build());

    assertThat(lines(1))
        .containsExactly("TOP_UP 0 0 70 = 70 0 0 0", "WITHDRAWAL 0 0 -70 = -70 0 0 0");
  }

  @Test
  void busyInstantAndBusyDayLoseAndRepeatNoLine() {
    nextDay();
    var rows = Changes.builder();
    long id = 1_000_000_000;
    for (int i = 0; i < 4_500; i++) {
      Instant time = clock.instant().plusMillis(Math.max(0, i - 2_100));
      rows.insert(
          Table.BALANCE_HISTORIES,
          new BalanceHistoryRow(
              id + i,
              ada.value(),
              null,
              i % 2 == 0 ? 1 : -1,
              i % 2 == 0 ? BalanceEntryType.TOP_UP : BalanceEntryType.WITHDRAWAL,
              time,
              null,
              "entry " + i));
    }
    store.commit(rows.build());

    assertThat(journal(1).map(JournalLine::reason).toList())
        .isEqualTo(IntStream.range(0, 4_500).mapToObj(i -> "entry " + i).toList());
  }
}
