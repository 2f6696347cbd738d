package io.orderingengine.contract.refunds;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.FakeProvider.Response;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.order.Order;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundInProgress;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what senders and operators may do while a refund is being sent, and just after. */
abstract class RefundLeasesContract extends AbstractLedgerContract {
  @BeforeEach
  void refundInPart() {
    received("c", 1_000);
    refund(300);
  }

  private static void send(OrderingEngine sender, RefundHandler handler) {
    MaintenanceSettings.of(sender.maintenance()).refundHandler(handler);
    var unused = sender.maintenance().runOnce(MaintenanceTask.REFUNDS);
  }

  private List<PendingRefund.Status> statuses() {
    return pending().stream().map(PendingRefund::status).toList();
  }

  @Test
  void refundIsListedAsSendingDuringTheRequest() {
    List<PendingRefund.Status> seen = new ArrayList<>();
    provider.beforeResponse = made -> seen.addAll(statuses());
    sendRefunds();
    assertThat(seen).containsExactly(PendingRefund.Status.SENDING);
  }

  @Test
  void storeKeepsTheSecondIdOfARefundInLastError() {
    sendRefunds();
    PaymentEvent second = PaymentEvent.refunded("c", "Re_환불_" + "x".repeat(200), Money.of(300));
    record(second.withRefundKey(provider.requests().get(0).key()));
    reopen();

    assertThat(record(second).heldFromProviders())
        .as("the refund counts once")
        .isEqualTo(Money.of(700));
    assertThat(StoreInvariants.rows(store.queries(), Table.REPAYMENTS))
        .map(RepaymentRow::lastError)
        .containsExactly("also reported as " + second.id());
  }

  @Test
  void operatorCanActAtOnceIfHandlerReturnsIdOfEarlierRefund() {
    sendRefunds();
    refund(300);
    send(engine, request -> "re_1");
    assertThat(statuses()).containsExactly(PendingRefund.Status.NEEDS_OPERATOR);
    engine.payments().recordManualRefund(pending().get(0).id()).orElseThrow();
    assertThat(current().heldFromProviders()).isEqualTo(Money.of(400));
  }

  @Test
  void lateRefusalDoesNotRenewTheKeyThatAnotherSenderHasUsed() {
    provider.supportsListing = false;
    provider.responsesToLose = 1;
    send(
        engine,
        request -> {
          clock.advance(Duration.ofMinutes(6));
          try (OrderingEngine second = anotherEngine().build()) {
            send(second, provider);
          }
          throw new RefundRefusedException("too late");
        });
    sendRefundsFor(Duration.ofMinutes(20));
    assertThat(provider.refunds()).containsExactly("c 300");
    assertThat(pending()).isEmpty();
  }

  @Test
  void operatorLearnsWhenTheRunningRequestEnds() {
    long id = pending().get(0).id();
    List<Outcome<Order>> seen = new ArrayList<>();
    provider.beforeResponse = made -> seen.add(engine.payments().retryRefund(id));
    sendRefunds();
    assertThat(seen)
        .containsExactly(
            Outcome.rejected(new RefundInProgress(order, START.plus(provider.lease()))));
  }

  /** Sends the refund but loses the response, and returns the request's key. */
  private String loseResponse() {
    provider.supportsListing = false;
    provider.responsesToLose = 1;
    sendRefunds();
    return provider.requests().get(0).key();
  }

  @Test
  void nextRefundIsSentAsSoonAsAnEventNamesTheKeyOfTheLostResponse() {
    String key = loseResponse();
    PaymentEvent refunded = PaymentEvent.refunded("c", "re_1", Money.of(300));
    record(refunded);
    record(refunded.withRefundKey(key));
    refund(100);
    sendRefunds();
    assertThat(provider.refunds()).containsExactly("c 300", "c 100");
  }

  @Test
  void failureThatIsLaterMatchedByItsKeyDelaysTheNextRequest() {
    String key = loseResponse();
    PaymentEvent failed = PaymentEvent.refundFailed("c", "re_1", Money.of(300));
    record(failed);
    record(failed.withRefundKey(key));
    assertThat(pendingRefunds()).containsExactly("c 300");
    assertThat(pending().get(0).lastError()).contains("re_1 failed");
    assertThat(sendRefunds()).isZero();
  }

  @Test
  void manualRefundAndLostRequestBothCount() {
    String key = loseResponse();
    engine.payments().recordManualRefund(pending().get(0).id()).orElseThrow();
    record(PaymentEvent.refunded("c", "re_1", Money.of(300)).withRefundKey(key));
    assertThat(current().heldFromProviders()).isEqualTo(Money.of(400));
  }

  @Test
  void retryDoesNotRepeatTheUncheckedRequestOfAnotherPayment() {
    received("twice", 1_000);
    provider.supportsListing = false;
    provider.response = Response.FAILS;
    sendRefundsFor(Duration.ofHours(3));
    assertThat(statuses()).hasSize(2).containsOnly(PendingRefund.Status.NEEDS_OPERATOR);
    provider.response = Response.ACCEPTS;
    engine.payments().retryRefund(pending().get(0).id()).orElseThrow();
    sendRefundsFor(Duration.ofMinutes(10));
    assertThat(provider.refunds()).containsExactly("c 300");
    assertThat(statuses()).containsExactly(PendingRefund.Status.NEEDS_OPERATOR);
  }

  @Test
  void failedRefundKeepsItsReason() {
    sendRefunds();
    record(PaymentEvent.refundFailed("c", "re_1", Money.of(300)));
    assertThat(pending()).extracting(PendingRefund::reason).containsExactly(RepaymentReason.REFUND);
  }

  @Test
  void refundThatMayHaveBeenSentIsWithdrawnLast() {
    clock.advance(Duration.ofMinutes(1));
    refund(200);
    send(
        engine,
        request -> {
          if (request.amount().equals(Money.of(300))) {
            throw new RefundRefusedException("not now");
          }
          throw new IOException("timeout");
        });
    clock.advance(Duration.ofMinutes(6));
    record(PaymentEvent.refunded("c", "dashboard", Money.of(50)));
    assertThat(pendingRefunds()).containsExactlyInAnyOrder("c 200", "c 250");
  }

  @Test
  void handlerMayReturnTheSecondOfTwoRefundsReportedDuringItsRequest() {
    provider.supportsListing = false;
    send(
        engine,
        request -> {
          clock.advance(Duration.ofSeconds(1));
          record(PaymentEvent.refunded("c", "dashboard", Money.of(300)));
          record(PaymentEvent.refunded("c", "own", Money.of(300)));
          return "own";
        });
    refund(400);
    assertThat(sendRefunds()).isOne();
    assertThat(provider.refunds()).containsExactly("c 100");
  }
}
