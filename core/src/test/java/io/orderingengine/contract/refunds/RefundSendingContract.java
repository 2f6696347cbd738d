package io.orderingengine.contract.refunds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.FakeProvider.Response;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.PendingRefund.Status;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundInProgress;
import io.orderingengine.payment.RefundNotPending;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that the provider makes each refund exactly once, even if requests or responses are lost.
 */
abstract class RefundSendingContract extends AbstractLedgerContract {
  private static final Duration HOUR = Duration.ofHours(1);

  @BeforeEach
  void pay() {
    received("c", 1_000);
  }

  @Test
  void webhookForSentRefundChangesNothing() {
    refund(300);
    assertThat(sendRefunds()).isOne();
    Order sent = current();
    assertThat(record(PaymentEvent.refunded("c", "re_1", Money.of(300)))).isEqualTo(sent);
    assertThat(sendRefunds()).isZero();
    assertThat(provider.refunds()).containsExactly("c 300");
  }

  @Test
  void refundsOfSameAmountAreEachSentOnceWhenResponseIsLost() {
    for (boolean forgets : List.of(false, true)) {
      refund(200);
      provider.responsesToLose = 1;
      sendRefunds();
      assertThat(pending()).extracting(PendingRefund::lastError).containsExactly("timeout");
      clock.advance(Duration.ofSeconds(-2));
      refund(200);
      if (forgets) {
        provider.expireKeys();
      }
      sendRefundsFor(HOUR);
    }
    assertThat(provider.refunds()).containsExactly("c 200", "c 200", "c 200", "c 200");
    assertThat(pendingRefunds()).isEmpty();
    assertThat(amountDue()).isZero();
  }

  @Test
  void webhookMayArriveBeforeProviderResponse() {
    refund(300);
    refund(300);
    provider.beforeResponse = this::record;
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 300", "c 300");
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void refundIsSentOnceByConcurrentSenders() {
    refund(300);
    cancel();
    provider.beforeResponse = refund -> provider.expireKeys();
    ConcurrentCallers.run(8, i -> sendRefunds());
    sendRefundsFor(Duration.ZERO);
    assertThat(provider.refunds()).containsExactly("c 300", "c 700");
  }

  @Test
  void retriedRefundIsReducedAfterPartialRefundInDashboard() {
    refund(500);
    provider.response = Response.FAILS;
    sendRefunds();
    provider.response = Response.ACCEPTS;
    record(provider.refund("c", 200));
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 200", "c 300");
  }

  @Test
  void refundIsRetriedWithSameKeyIfProviderCannotListRefunds() {
    provider.supportsListing = false;
    provider.responsesToLose = 2;
    refund(300);
    sendRefundsFor(HOUR);
    assertThat(provider.requests()).hasSize(3).containsOnly(provider.requests().get(0));
    assertThat(provider.refunds()).containsExactly("c 300");
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void refundNeedsOperatorIfKeyHasExpiredAndProviderCannotListRefunds() {
    provider.supportsListing = false;
    provider.response = Response.FAILS;
    refund(300);
    sendRefunds();
    provider.response = Response.ACCEPTS;
    clock.advance(HOUR);
    sendRefundsFor(HOUR);
    assertThat(provider.requests()).hasSize(1);
    PendingRefund stuck = pending().get(0);
    assertThat(stuck.status()).isEqualTo(Status.NEEDS_OPERATOR);
    assertThat(stuck.lastError()).contains(provider.requests().get(0).key());
    engine.payments().retryRefund(stuck.id()).orElseThrow();
    sendRefunds();
    assertThat(provider.refunds()).containsExactly("c 300");
  }

  @Test
  void retryingOneRefundDoesNotResendAnotherWithUnknownOutcome() {
    provider.supportsListing = false;
    provider.response = Response.FAILS;
    refund(300);
    refund(200);
    sendRefunds();
    provider.response = Response.ACCEPTS;
    clock.advance(HOUR);
    sendRefundsFor(HOUR);
    List<PendingRefund> stuck = pending();
    engine.payments().retryRefund(stuck.get(0).id()).orElseThrow();
    provider.responsesToLose = 1;
    sendRefunds();
    provider.expireKeys();
    clock.advance(HOUR);
    engine.payments().retryRefund(stuck.get(1).id()).orElseThrow();
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 300");
    assertThat(pending()).extracting(PendingRefund::status).containsOnly(Status.NEEDS_OPERATOR);
  }

  @Test
  void timeoutIsRecordedIfOperatorRetriesDuringAttempt() {
    refund(300);
    provider.responsesToLose = 1;
    provider.beforeResponse =
        refund -> {
          clock.advance(provider.lease());
          engine.payments().retryRefund(pending().get(0).id()).orElseThrow();
        };
    sendRefunds();
    assertThat(pending()).extracting(PendingRefund::lastError).containsExactly("timeout");
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 300");
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void manualRetryIsDelayedUntilPreviousLeaseExpires() {
    provider.response = Response.FAILS;
    refund(300);
    sendRefunds();
    provider.response = Response.ACCEPTS;
    engine.payments().retryRefund(pending().get(0).id()).orElseThrow();
    assertThat(sendRefunds()).isZero();
    clock.advance(provider.lease());
    sendRefunds();
    assertThat(provider.refunds()).containsExactly("c 300");
  }

  @Test
  void nextRefundIsBlockedUntilWebhookResolvesEarlierAttempt() {
    provider.supportsListing = false;
    provider.responsesToLose = 1;
    refund(500);
    sendRefunds();
    record(provider.refund("c", 200));
    sendRefundsFor(HOUR);
    assertThat(pending())
        .extracting(PendingRefund::amount, PendingRefund::status)
        .containsExactly(tuple(Money.of(300), Status.NEEDS_OPERATOR));
    record(
        PaymentEvent.refunded("c", "re_1", Money.of(500))
            .withRefundKey(provider.requests().get(0).key()));
    cancel();
    sendRefunds();
    assertThat(provider.refunds()).containsExactly("c 500", "c 200", "c 300");
  }

  @Test
  void refundNeedsOperatorAfterTenFailedAttempts() {
    refund(300);
    provider.response = Response.FAILS;
    for (int day = 0; day < 12; day++) {
      sendRefunds();
      assertThat(sendRefunds()).as("attempts before the pause is over").isZero();
      clock.advance(Duration.ofDays(1));
    }
    assertThat(provider.requests()).hasSize(10);
    assertThat(pending())
        .extracting(PendingRefund::status, PendingRefund::lastError)
        .containsExactly(tuple(Status.NEEDS_OPERATOR, "the provider is down"));
  }

  @Test
  void failedRefundIsSentAgainUnderANewKey() {
    refund(300);
    sendRefunds();
    record(PaymentEvent.refundFailed("c", "re_1", Money.of(300)));
    assertThat(sendRefunds()).as("attempts before the pause is over").isZero();
    sendRefundsFor(HOUR);
    assertThat(provider.requests())
        .extracting(RefundRequest::key)
        .hasSize(2)
        .doesNotHaveDuplicates();
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void noRefundIsSentIfFetchingProviderEventsFails() {
    refund(300);
    RefundHandler listingFails =
        new RefundHandler() {
          @Override
          public String refund(RefundRequest request) throws IOException {
            return provider.refund(request);
          }

          @Override
          public Optional<List<PaymentEvent>> events(String paymentId) throws IOException {
            throw new IOException("429\0" + "x".repeat(1_000));
          }
        };
    sendRefunds(listingFails);
    assertThat(provider.requests()).isEmpty();
    assertThat(pending().get(0).lastError()).startsWith("429 x").hasSize(255);
  }

  @Test
  void manualRefundIsRejectedOnlyWhileProviderCallIsRunning() {
    refund(300);
    long id = pending().get(0).id();
    var during = new AtomicReference<Outcome<Order>>();
    provider.beforeResponse = refund -> during.set(engine.payments().recordManualRefund(id));
    provider.responsesToLose = 1;
    sendRefunds();
    assertThat(during.get().rejection()).containsInstanceOf(RefundInProgress.class);
    Order paid = engine.payments().recordManualRefund(id).orElseThrow();
    assertThat(engine.payments().recordManualRefund(id).orElseThrow()).isEqualTo(paid);
    assertThat(pendingRefunds()).isEmpty();
    assertRejected(() -> engine.payments().retryRefund(id), new RefundNotPending(id));
  }

  @Test
  void refundWithoutAnIdIsNotResentIfProviderHasAlreadyMadeIt() {
    refundWithoutAnId(500);
    provider.refund("c", 300);
    provider.refund("c", 200);
    cancel();
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 300", "c 200", "c 500");
    assertThat(pendingRefunds()).isEmpty();
  }
}
