package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.OTHER_CARD;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.order.model.Effects.Credit;
import io.orderingengine.internal.order.model.Effects.Debit;
import io.orderingengine.internal.order.model.Effects.Payout;
import io.orderingengine.internal.order.model.Effects.TopUpCredit;
import io.orderingengine.internal.order.model.TestOrder.Pending;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundNotPending;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Test;

class TopUpTest {
  private final TestOrder topUp =
      TestOrder.placed(TestOrder.line(ProductOptionId.TOP_UP, 1, new Line.Price(5_000, 0, 0, 0)));

  private TestOrder paid() {
    return topUp.receives(CARD, 5_000);
  }

  private TestOrder payingOut(long amount) {
    return paid().runs(order -> order.payOut(amount));
  }

  private long refundable() {
    return TopUp.refundable(topUp.facts(), topUp.ledger());
  }

  private long payoutId() {
    return topUp.ledger().refunds().findFirst().orElseThrow().id();
  }

  @Test
  void firstPaymentEndsTheOrderAndEveryPaymentIsCredited() {
    assertThat(topUp.facts().isToppedUp()).isFalse();
    assertThat(topUp.receives(CARD, 3_000).onBalance()).containsExactly(new TopUpCredit(3_000));
    assertThat(topUp.receives(OTHER_CARD, 5_000).onBalance())
        .containsExactly(new TopUpCredit(5_000));

    assertThat(topUp.state()).isEqualTo(OrderState.TOPPED_UP);
    assertThat(topUp.facts().lifecycle().paymentId()).isEqualTo(CARD);
    assertThat(topUp.pending()).isEmpty();
    assertThat(refundable()).isEqualTo(8_000);
  }

  @Test
  void unpaidTopUpEndsWithoutEffects() {
    assertThat(topUp.cancelled().state()).isEqualTo(OrderState.CANCELLED);
    assertThat(topUp.onStock()).isEmpty();
    assertThat(topUp.onBalance()).isEmpty();
  }

  @Test
  void refundThatArrivesBeforeItsPaymentDoesNotNameTheOrdersPayment() {
    topUp.refundedInDashboard(100).receives(OTHER_CARD, 5_000);

    assertThat(topUp.facts().lifecycle().paymentId()).isEqualTo(OTHER_CARD);
  }

  @Test
  void payoutBecomesAPendingRefund() {
    assertThat(payingOut(800).onBalance()).containsExactly(new Payout(800));
    assertThat(topUp.pending()).containsExactly(new Pending(CARD, 800, RepaymentReason.REFUND));
    assertThat(refundable()).isEqualTo(4_200);
  }

  @Test
  void operatorReturnsAPendingPayoutOnce() {
    payingOut(800).accepts(order -> order.settleAsCredit(payoutId()));

    assertThat(topUp.onBalance()).containsExactly(new Payout(-800));
    assertThat(topUp.pending()).isEmpty();
    topUp.rejects(order -> order.settleAsCredit(payoutId()), new RefundNotPending(payoutId()));
  }

  @Test
  void failedPayoutReturnsAndFirstPaysADebt() {
    payingOut(800).refundedInDashboard(800).chargedBack(300);
    assertThat(topUp.due()).isEqualTo(300);

    topUp.records(PaymentEvent.refundFailed(CARD, "re_1", Money.of(800)));

    assertThat(topUp.onBalance()).containsExactly(new Payout(-500));
    assertThat(topUp.due()).isZero();
  }

  @Test
  void chargebackReplacesThePendingPayoutAndThenTakesTheBalance() {
    payingOut(800).withBalance(1_000).chargedBack(3_000);

    assertThat(topUp.pending()).isEmpty();
    assertThat(topUp.onBalance()).containsExactly(new Debit(1_000));
    assertThat(topUp.due()).isEqualTo(1_200);
    assertThat(refundable()).isZero();
  }

  @Test
  void smallChargebackOnlyLowersThePendingPayout() {
    payingOut(800).withBalance(1_000).chargedBack(300);

    assertThat(topUp.pending()).containsExactly(new Pending(CARD, 500, RepaymentReason.REFUND));
    assertThat(topUp.onBalance()).isEmpty();
  }

  @Test
  void laterLossDoesNotCollectAnOlderDebt() {
    paid().chargedBack(1_000).withBalance(9_000).chargedBack(10);

    assertThat(topUp.onBalance()).containsExactly(new Debit(10));
    assertThat(topUp.due()).isEqualTo(1_000);
  }

  @Test
  void wonDisputePaysTheDebtAndReturnsWhatTheBalancePaid() {
    paid().withBalance(3_420).chargedBack(5_000).withBalance(0).reinstated(5_000);

    assertThat(topUp.onBalance()).containsExactly(new Credit(3_420));
    assertThat(topUp.due()).isZero();
  }

  @Test
  void newPaymentFirstPaysTheDebt() {
    paid().chargedBack(1_580).receives(OTHER_CARD, 2_000);

    assertThat(topUp.onBalance()).containsExactly(new TopUpCredit(2_000), new Debit(1_580));
    assertThat(topUp.due()).isZero();
  }

  @Test
  void paymentForADebtStaysOpen() {
    paid().chargedBack(1_580).runs(order -> order.openPayments().open(OTHER_CARD));

    assertThat(topUp.openPayments()).map(OpenPayment::checkAt).containsExactly(Require.LAST);
  }
}
