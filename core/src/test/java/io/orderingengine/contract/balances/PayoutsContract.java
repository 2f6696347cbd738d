package io.orderingengine.contract.balances;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.AbstractTopUpContract;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundOutcomeUnknown;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a balance goes back to the cards. Ada has topped up 2,000 with the payment "c". */
abstract class PayoutsContract extends AbstractTopUpContract {
  @BeforeEach
  void pay() {
    received("c", 2_000);
  }

  private OrderId secondTopUp(long amount) {
    clock.advance(Duration.ofSeconds(1));
    return receive(engine, topUp(amount, "second"), "d", amount).id();
  }

  @Tag("storage")
  @Test
  void payoutTakesTheNewestTopUpsOnce() {
    secondTopUp(500);

    assertThat(
            engine
                .balances()
                .withReason("closing")
                .payOut(ada, Money.of(800), "k")
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(1_700));
    assertThat(payOut(800, "k").wasReplayed()).isTrue();
    reopen();
    sendRefunds();

    assertThat(provider.refunds()).containsExactlyInAnyOrder("d 500", "c 300");
    assertThat(statement()).endsWith("WITHDRAWAL -500 = 2000", "WITHDRAWAL -300 = 1700");
    assertThat(engine.orders().history(order))
        .map(step -> step.type() + " " + step.reason())
        .endsWith("PAID_OUT closing", "REFUND_SENT null");
    assertThat(List.of(balances().withdrawals(), balances().storeCredit()))
        .containsExactly(Money.of(800), Money.ZERO);
    assertThat(totals()).isEqualTo(Totals.ZERO);
  }

  @Test
  void payoutIsLimitedByTheBalanceAndByTheCards() {
    buy(500);
    assertRejected(() -> payOut(1_501, "k"), onlyAvailable(1_501, 1_500));

    engine.balances().topUp(ada, Money.of(9_000)).orElseThrow();
    payOut(1_200, "k").orElseThrow();
    assertRejected(() -> payOut(801, "more"), onlyAvailable(801, 800));
  }

  @Tag("storage")
  @Test
  void debtsOfAnyOrderStayOnTheBalanceUntilTheyAreWrittenOff() {
    OrderId byCard = place(0);
    receive(engine, byCard, "card", 1_000);
    engine.orders().ship(byCard).orElseThrow();
    engine
        .payments()
        .record(byCard, PaymentEvent.reversed("card", "dp", Money.of(600)))
        .orElseThrow();
    place(0);

    assertRejected(() -> payOut(2_000, "k"), onlyAvailable(2_000, 1_400));

    engine.payments().writeOff(byCard).orElseThrow();
    payOut(2_000, "k").orElseThrow();
  }

  @Test
  void payoutAfterACollectedChargebackIsOneLine() {
    reversed("dp", 500);

    payOut(1_500, "k").orElseThrow();

    assertThat(statement()).endsWith("USE -500 = 1500", "WITHDRAWAL -1500 = 0");
    assertThat(pendingRefunds()).containsExactly("c 1500");
  }

  @Tag("storage")
  @Test
  void failedPayoutReturnsAndIsNoNewTopUp() {
    payOut(800, "k").orElseThrow();
    sendRefunds();
    clock.advance(Duration.ofDays(1));

    record(PaymentEvent.refundFailed("c", provider.refunds(order).get(0).id(), Money.of(800)));

    assertThat(pending()).isEmpty();
    assertThat(statement()).endsWith("WITHDRAWAL 800 = 2000");
    assertThat(List.of(balances().topUps(), balances().withdrawals()))
        .containsExactly(Money.ZERO, Money.of(-800));
    assertThat(history())
        .endsWith(OrderHistoryType.REFUND_FAILED, OrderHistoryType.PAYOUT_RETURNED);
    assertThat(totalsOfDay(1)).isEqualTo(Totals.ZERO);
  }

  @Test
  void refusedPayoutStaysPendingUntilAnOperatorReturnsIt() {
    provider.response = FakeProvider.Response.REFUSES;
    payOut(800, "k").orElseThrow();
    MaintenanceSettings.of(engine.maintenance()).refundHandler(provider);
    assertThat(engine.maintenance().runOnce(MaintenanceTask.REFUNDS).failures()).hasSize(1);
    assertThat(List.of(balance(ada), pendingRefunds())).containsExactly(1_200L, List.of("c 800"));

    engine.payments().settleAsStoreCredit(pending().get(0).id(), "back").orElseThrow();

    assertThat(List.of(balance(ada), pendingRefunds())).containsExactly(2_000L, List.of());
    assertThat(history()).endsWith(OrderHistoryType.PAID_OUT, OrderHistoryType.PAYOUT_RETURNED);
    payOut(2_000, "all").orElseThrow();
  }

  @Test
  void payoutWithAnUnknownOutcomeCannotBeReturned() {
    provider.response = FakeProvider.Response.TIMES_OUT;
    payOut(800, "k").orElseThrow();
    sendRefunds();
    long id = pending().get(0).id();

    assertRejected(
        () -> engine.payments().settleAsStoreCredit(id, "back"),
        new RefundOutcomeUnknown(order, id));

    provider.response = FakeProvider.Response.ACCEPTS;
    sendRefundsFor(Duration.ofMinutes(20));
    assertThat(List.of(balance(ada), provider.refunds())).containsExactly(1_200L, List.of("c 800"));
  }

  @Test
  void moneyThatReachesTheCardOtherwiseReplacesThePendingPayout() {
    payOut(800, "k").orElseThrow();

    record(PaymentEvent.refunded("c", "dashboard", Money.of(300)));
    assertThat(List.of(balance(ada), pendingRefunds())).containsExactly(1_200L, List.of("c 500"));

    reversed("dp", 600);
    assertThat(List.of(balance(ada), pendingRefunds())).containsExactly(1_100L, List.of());
  }

  @Tag("storage")
  @Test
  void moneyIsEitherPaidOutOrSpent() {
    try (OrderingEngine slow = overtakenBy(() -> buy(1_500))) {
      assertThat(slow.balances().payOut(ada, Money.of(800), "k").rejection())
          .contains(onlyAvailable(800, 500));
    }
    assertThat(pending()).isEmpty();
  }

  @Tag("storage")
  @Test
  void moneyIsEitherPaidOutOrTakenForAChargeback() {
    OrderId second = secondTopUp(500);
    try (OrderingEngine slow = overtakenBy(() -> payOut(500, "k").orElseThrow())) {
      slow.payments()
          .record(order, PaymentEvent.reversed("c", "dp", Money.of(2_300)))
          .orElseThrow();
    }

    assertThat(List.of(balance(ada), amountDue())).containsExactly(0L, 300L);
    assertThat(engine.payments().pendingRefunds(second)).hasSize(1);
  }

  @Test
  void onePayoutUsesAtMostAHundredTopUps() {
    for (int i = 0; i < 101; i++) {
      clock.advance(Duration.ofSeconds(1));
      receive(engine, topUp(1, "small" + i), "p" + i, 1);
    }

    assertThat(payOut(2_101, "k").rejection()).contains(onlyAvailable(2_101, 100));
    payOut(100, "k").orElseThrow();
    assertThat(payOut(2_001, "rest").orElseThrow().amount()).isEqualTo(Money.ZERO);
  }

  @Test
  void payoutReachesATopUpBehindFiveHundredOrders() {
    for (int i = 0; i < 500; i++) {
      clock.advance(Duration.ofSeconds(1));
      topUp(1, "abandoned" + i);
    }

    assertThat(payOut(2_000, "k").orElseThrow().amount()).isEqualTo(Money.ZERO);
  }

  @Test
  void payoutFindsATopUpThatWasPaidAfterItsLookup() {
    var isFirst = new AtomicBoolean(true);
    OrderingStore late =
        new ForwardingStore(fixture.open()) {
          @Override
          public Rows read(RowKeys keys) {
            if (keys.tables().contains(Table.BALANCES) && isFirst.getAndSet(false)) {
              secondTopUp(500);
            }
            return super.read(keys);
          }
        };
    try (OrderingEngine slow = engine(late, clock)) {
      assertThat(slow.balances().payOut(ada, Money.of(2_500), "k").orElseThrow().amount())
          .isEqualTo(Money.ZERO);
    }
  }
}
