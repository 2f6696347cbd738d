package io.orderingengine.contract.balances;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.FakeProvider.Response;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundInProgress;
import io.orderingengine.payment.RefundNotPending;
import io.orderingengine.payment.RefundOutcomeUnknown;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a pending refund can become store credit, and is never paid twice. */
abstract class PendingRefundsAsCreditContract extends AbstractInvoiceContract {
  private static final Money PRICE = Money.of(1_000);

  @BeforeEach
  void payAndCancel() {
    received("c", 1_000);
    cancel();
  }

  private long refundId() {
    return pending().get(0).id();
  }

  private Outcome<Order> credit(long refundId) {
    return engine.payments().settleAsStoreCredit(refundId, "credit " + refundId);
  }

  @Tag("storage")
  @Test
  void refusedRefundBecomesCreditOnce() {
    RefundHandler closedCard =
        request -> {
          throw new RefundRefusedException("the card is closed");
        };
    MaintenanceSettings.of(engine.maintenance()).refundHandler(closedCard);
    assertThat(engine.maintenance().runOnce(MaintenanceTask.REFUNDS).failures()).hasSize(1);
    Totals firstDay = totals();
    clock.advance(Duration.ofDays(1));
    long id = refundId();

    engine.payments().withReason("agreed").settleAsStoreCredit(id, "k").orElseThrow();
    assertThat(engine.payments().settleAsStoreCredit(id, "k").wasReplayed()).isTrue();
    assertRejected(() -> credit(id), new RefundNotPending(id));
    assertRejected(() -> engine.payments().recordManualRefund(id), new RefundNotPending(id));
    assertThat(sendRefunds()).isZero();
    assertThat(balance(ada)).isEqualTo(6_000);
    assertThat(engine.orders().history(order))
        .map(step -> step.type() + " " + step.reason())
        .endsWith("CANCELLED null", "STORE_CREDIT agreed");
    assertThat(totals()).isEqualTo(firstDay);
    assertThat(totalsOfDay(1).refunds()).isEqualTo(new Amounts(PRICE, Money.of(-1_000)));
    assertThat(engine.orders().account(order).orElseThrow().storeCredit()).isEqualTo(PRICE);
  }

  @Test
  void runningAttemptPreventsTheCredit() {
    List<Outcome<Order>> outcomes = new ArrayList<>();
    provider.beforeResponse = made -> outcomes.add(credit(refundId()));
    sendRefunds();
    assertThat(outcomes.get(0).rejection()).containsInstanceOf(RefundInProgress.class);
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  @Test
  void lostResponsePreventsTheCreditEvenAfterItsLease() {
    provider.responsesToLose = 1;
    sendRefunds();
    clock.advance(Duration.ofMinutes(30));
    long id = refundId();
    var unknown = new RefundOutcomeUnknown(order, id);
    assertRejected(() -> credit(id), unknown);
    assertRejected(() -> engine.payments().confirmRefundNotMade(id), unknown);

    sendRefunds();
    assertRejected(() -> credit(id), new RefundNotPending(id));
    assertThat(provider.refunds()).containsExactly("c 1000");
  }

  @Test
  void withdrawnRequestWithUnknownOutcomePreventsTheCreditOfItsSuccessor() {
    provider.supportsListing = false;
    provider.responsesToLose = 1;
    sendRefunds();
    reversed("dp", 400);
    long successor = refundId();
    assertThat(pendingRefunds()).containsExactly("c 600");
    assertRejected(() -> credit(successor), new RefundOutcomeUnknown(order, successor));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void operatorWhoHasCheckedTheProviderEndsAnUnknownOutcome(boolean supportsListing) {
    provider.supportsListing = supportsListing;
    provider.response = Response.FAILS;
    sendRefundsFor(Duration.ofHours(12));
    assertThat(pending().get(0).status()).isEqualTo(PendingRefund.Status.NEEDS_OPERATOR);
    assertRejected(() -> credit(refundId()), new RefundOutcomeUnknown(order, refundId()));

    engine.payments().confirmRefundNotMade(refundId()).orElseThrow();
    assertThat(sendRefunds()).isZero();
    credit(refundId()).orElseThrow();
    assertThat(balance(ada)).isEqualTo(6_000);
    assertThat(engine.reports().openWork().stuckRefunds()).isZero();
  }

  @Test
  void creditedDuplicatePaymentChangesNoTotal() {
    order = place(0);
    received("d", 1_000);
    received("e", 1_000);
    Totals before = totals();
    credit(refundId()).orElseThrow();
    assertThat(balance(ada)).isEqualTo(6_000);
    assertThat(totals()).isEqualTo(before);
    assertThat(current().refundableAmount()).isEqualTo(PRICE);
  }

  @Tag("storage")
  @Test
  void creditThatASenderOvertakesIsRejected() {
    long id = refundId();
    try (OrderingEngine slow = overtakenBy(this::sendRefunds)) {
      assertThat(slow.payments().settleAsStoreCredit(id, "k").rejection())
          .contains(new RefundNotPending(id));
    }
    assertThat(balance(ada)).isEqualTo(5_000);
  }
}
