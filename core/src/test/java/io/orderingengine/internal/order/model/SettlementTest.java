package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.DEADLINE;
import static io.orderingengine.internal.order.model.TestOrder.MUG;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.OTHER_CARD;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderState.PAYMENT_REVERSED;
import static io.orderingengine.order.OrderState.REFUNDED;
import static io.orderingengine.order.OrderStatus.PAID;
import static io.orderingengine.order.RepaymentReason.CANCELLATION;
import static io.orderingengine.order.RepaymentReason.REFUND;
import static io.orderingengine.order.RepaymentReason.UNUSABLE_PAYMENT;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.Effects.Credit;
import io.orderingengine.internal.order.model.Effects.StoreCredit;
import io.orderingengine.internal.order.model.TestOrder.Pending;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.payment.ConflictingPaymentEvent;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Most cases come from "Webhooks" in docs/guide/payments.md. */
class SettlementTest {

  private static List<Long> storeCredits(TestOrder order) {
    return order.onBalance().stream()
        .filter(StoreCredit.class::isInstance)
        .map(effect -> ((StoreCredit) effect).amount())
        .toList();
  }

  @Test
  void orderIsPaidByPaymentThatCompletesItsPrice() {
    TestOrder order = placed().receives(CARD, 2_000);
    assertThat(order.state()).isEqualTo(AWAITING_PAYMENT);
    assertThat(order.due()).isEqualTo(1_000);
    order.receives(OTHER_CARD, 1_000);
    assertThat(order.facts().lifecycle())
        .isEqualTo(
            new Lifecycle(
                PAID, false, DEADLINE, null, NOW, OTHER_CARD, Holds.NONE, null, EditStatus.NONE));
    assertThat(order.pending()).isEmpty();
    assertThat(order.onBalance()).isEmpty();
  }

  @Test
  void overpaymentBecomesPendingRefund() {
    TestOrder order = placed().receives(CARD, 3_500);
    assertThat(order.facts().status()).isEqualTo(PAID);
    assertThat(order.facts().funding().held()).isEqualTo(3_000);
    assertThat(order.pending()).containsExactly(new Pending(CARD, 500, UNUSABLE_PAYMENT));
  }

  @Test
  void secondPaymentIsRefundedInsteadOfFirst() {
    assertThat(placed().paidByCard().receives(OTHER_CARD, 1_000).pending())
        .containsExactly(new Pending(OTHER_CARD, 1_000, UNUSABLE_PAYMENT));
  }

  @Test
  void paymentAfterCancellationIsRefunded() {
    TestOrder order = placed().cancelled().receives(CARD, 3_000);
    assertThat(order.state()).isEqualTo(OrderState.CANCELLED);
    assertThat(order.pending()).containsExactly(new Pending(CARD, 3_000, UNUSABLE_PAYMENT));
  }

  @Test
  void repeatedEventChangesNothing() {
    var reversal = PaymentEvent.reversed(CARD, "dp", Money.of(1_000));
    var conflicting = PaymentEvent.reversed(CARD, "dp", Money.of(900));
    placed()
        .paidByCard()
        .records(reversal)
        .ignores(o -> o.record(PaymentEvent.received(CARD, Money.of(3_000))))
        .ignores(o -> o.record(reversal))
        .rejects(
            o -> o.record(conflicting), new ConflictingPaymentEvent(conflicting, Money.of(1_000)));
  }

  @Test
  void chargebackIsDueAgainUntilItIsReinstated() {
    TestOrder order = placed().paidByCard().chargedBack(1_000);
    assertThat(order.state()).isEqualTo(PAYMENT_REVERSED);
    assertThat(order.due()).isEqualTo(1_000);
    assertThat(order.facts().paymentStatus()).isEqualTo(PaymentStatus.PAID);
    assertThat(order.reinstated(1_000).state()).isEqualTo(AWAITING_SHIPMENT);
  }

  @Test
  void reversalBeforeItsPaymentLeadsToSameState() {
    assertThat(placed().chargedBack(1_000).receives(CARD, 3_000).facts())
        .isEqualTo(placed().receives(CARD, 3_000).chargedBack(1_000).facts());
  }

  @Test
  void orderStaysUnpaidIfFirstPaymentIsReversedBeforeSecond() {
    TestOrder order = placed().receives(CARD, 2_000).chargedBack(2_000).receives(OTHER_CARD, 1_000);
    assertThat(order.state()).isEqualTo(AWAITING_PAYMENT);
    assertThat(order.due()).isEqualTo(2_000);
  }

  @Test
  void dashboardRefundIsNoDebt() {
    TestOrder order = placed().paidByCard().refundedInDashboard(1_000);
    assertThat(order.due()).isZero();
    assertThat(order.state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(order.facts().isRefundedButUnshipped()).isFalse();
    assertThat(order.chargedBack(500).due()).isEqualTo(500);
    assertThat(order.accepts(SalesOrder::pay).due()).isZero();
  }

  @Test
  void fullDashboardRefundLeavesUnitsReserved() {
    TestOrder order = placed().paidByCard().refundedInDashboard(3_000);
    assertThat(order.state()).isEqualTo(REFUNDED);
    assertThat(order.facts().isRefundedButUnshipped()).isTrue();
  }

  @Test
  void emptiedProviderPaymentNeedsAttentionAlthoughPointsRemain() {
    TestOrder order = placed().withPoints(500).paidByCard().refundedInDashboard(2_500);
    assertThat(order.state()).isEqualTo(AWAITING_SHIPMENT);
    assertThat(order.facts().isRefundedButUnshipped()).isTrue();
  }

  @Test
  void unpaidReversedOrBalancePaidOrderIsNotRefundedButUnshipped() {
    assertThat(placed().facts().isRefundedButUnshipped()).isFalse();
    assertThat(placed().paidByCard().chargedBack(3_000).facts().isRefundedButUnshipped()).isFalse();
    assertThat(placed().accepts(SalesOrder::pay).facts().isRefundedButUnshipped()).isFalse();
  }

  /** The example of {@code Payments.writeOff}. */
  @Test
  void chargebackCanMakeDashboardRefundCountAsDue() {
    TestOrder order = placed().paidByCard().refundedInDashboard(300).chargedBack(2_000);
    assertThat(order.receives(OTHER_CARD, 2_000).due()).isEqualTo(300);
    assertThat(order.refunds(300).due()).isZero();
    assertThat(order.pending()).isEmpty();
  }

  @Test
  void amountThatImportedOrderNeverReceivedIsDue() {
    TestOrder order =
        placed()
            .receives(CARD, 2_000)
            .given(facts -> facts.with(facts.lifecycle().paid(CARD, NOW)));
    assertThat(order.refundedInDashboard(300).due()).isEqualTo(1_000);
  }

  @Test
  void excessAfterWonDisputeGoesToBalanceThatCoveredIt() {
    TestOrder order = placed().paidByCard().chargedBack(1_000).accepts(SalesOrder::pay);
    assertThat(order.reinstated(400).onBalance()).containsExactly(new Credit(400));
    assertThat(order.receives(OTHER_CARD, 1_000).onBalance()).containsExactly(new Credit(600));
    assertThat(order.pending()).containsExactly(new Pending(OTHER_CARD, 400, UNUSABLE_PAYMENT));
  }

  @Test
  void wonDisputeReleasesBalanceDespiteDashboardRefund() {
    TestOrder order =
        placed().paidByCard().refundedInDashboard(300).chargedBack(1_000).accepts(SalesOrder::pay);
    assertThat(order.reinstated(1_000).onBalance()).containsExactly(new Credit(1_000));
  }

  @Test
  void chargebackWithdrawsPendingRefund() {
    TestOrder order = placed().paidByCard().cancelled().chargedBack(1_000);
    assertThat(order.pending()).containsExactly(new Pending(CARD, 2_000, CANCELLATION));
  }

  @Test
  void chargebackOfRefundedPaymentIsDueOnCancelledOrder() {
    TestOrder order = placed().paidByCard().cancelled().sendsRefunds().chargedBack(3_000);
    assertThat(order.due()).isEqualTo(3_000);
    assertThat(order.state()).isEqualTo(OrderState.CANCELLED);
    order.accepts(SalesOrder::writeOff);
  }

  @Test
  void refusedPaymentNeverPaysOrder() {
    TestOrder order =
        placed()
            .receives(CARD, 2_000)
            .runs(o -> o.ledger().open(OTHER_CARD, 5_000, /* isRefused= */ true));
    assertThat(order.due()).isEqualTo(1_000);
    assertThat(order.pending()).containsExactly(new Pending(OTHER_CARD, 5_000, UNUSABLE_PAYMENT));
  }

  @Test
  void partialPaymentIsRefundedOnCancellation() {
    TestOrder order = placed().receives(CARD, 1_000).cancelled();
    assertThat(order.pending()).containsExactly(new Pending(CARD, 1_000, CANCELLATION));
  }

  @Test
  void storeCreditReplacesProviderRefundAndCountsAsRefunded() {
    TestOrder order = placed().paidByCard().refundingAsCredit().refunds(1_000);
    assertThat(storeCredits(order)).containsExactly(1_000L);
    assertThat(order.pending()).isEmpty();
    assertThat(order.chargedBack(3_000).due()).isEqualTo(3_000);
  }

  @Test
  void refundsThatArePendingAreNotTurnedIntoStoreCredit() {
    TestOrder order =
        placed().withPoints(500).paidByCard().refunds(1_000).refundingAsCredit().cancelled();
    assertThat(storeCredits(order)).containsExactly(1_500L);
    assertThat(order.onBalance()).contains(new Credit(500));
    assertThat(order.pending()).containsExactly(new Pending(CARD, 1_000, REFUND));
  }

  @Test
  void storeCreditIsAtMostWhatWasGranted() {
    TestOrder order = placed().paidByCard().refundingAsCredit();
    SalesOrder change = order.begin();
    assertThat(change.record(PaymentEvent.received(OTHER_CARD, Money.of(500)))).isNull();
    assertThat(change.refundGoodwill(Money.of(1_000))).isNull();
    order.end(change);
    assertThat(storeCredits(order)).containsExactly(1_000L);
    assertThat(order.pending()).extracting(Pending::amount).containsExactly(500L);
  }

  @Test
  void storeCreditIsTakenFromEachPayment() {
    TestOrder order =
        placed().receives(CARD, 2_000).receives(OTHER_CARD, 1_000).refundingAsCredit().cancelled();
    assertThat(storeCredits(order)).containsExactly(2_000L, 1_000L);
    assertThat(order.pending()).isEmpty();
  }

  @Test
  void creditThatIsNeededOnlyInPartIsUndoneAndItsRestCreditedAgain() {
    TestOrder order = placed().paidByCard().refundingAsCredit().refunds(1_000).refunds(400);
    SalesOrder change = order.begin();
    assertThat(change.refundStoreCredit(1_100, entry -> true, () -> 99)).isNull();
    order.end(change);

    assertThat(change.effects().withdrawals())
        .map(Effects.Withdrawal::amount)
        .containsExactly(1_000L, 400L);
    assertThat(change.effects().storeCredit()).isEqualTo(300);

    order.accepts(o -> o.refundStoreCredit(300, entry -> true, () -> 99));
    assertThat(order.onBalance()).isEmpty();
    assertThat(order.pending().stream().mapToLong(Pending::amount).sum()).isEqualTo(1_400);
  }

  @Test
  void refundDuringAWonDisputeIsNoOverpayment() {
    TestOrder order = placed().paidByCard().receives(OTHER_CARD, 700).sendsRefunds();
    order.chargedBack(3_000).refunds(500);
    assertThat(order.reinstated(3_000).pending()).containsExactly(new Pending(CARD, 500, REFUND));
  }

  @Test
  void onlyRefundsAndCancellationsBecomeStoreCredit() {
    TestOrder order = placed().refundingAsCredit().receives(CARD, 4_000);
    assertThat(order.onBalance()).isEmpty();
    assertThat(order.pending()).containsExactly(new Pending(CARD, 1_000, UNUSABLE_PAYMENT));
  }

  @Test
  void balanceHistoryListsReturnsThatAreWorthNothing() {
    TestOrder order = placed().accepts(SalesOrder::pay).refunds(3_000);
    assertThat(order.takesBack(toStock(MUG, 1)).onBalance()).containsExactly(new Credit(0));
    assertThat(order.cancelled().onBalance()).containsExactly(new Credit(0));
    assertThat(placed().accepts(SalesOrder::pay).shipped().onBalance()).isEmpty();
  }
}
