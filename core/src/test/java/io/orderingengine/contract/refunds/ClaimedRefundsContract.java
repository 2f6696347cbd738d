package io.orderingengine.contract.refunds;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.contract.support.StoredPayments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundRequest;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests stored refunds that an application's own job had claimed. Such a job may have sent the
 * refund, although the row counts no attempt.
 */
abstract class ClaimedRefundsContract extends AbstractLedgerContract {
  private static final Duration CLAIM = Duration.ofMinutes(10);

  private PendingRefund claimed;

  @BeforeEach
  void claim() {
    provider.supportsListing = false;
    received("c", 1_000);
    refund(300);
    claimed = pending().get(0);
    StoredPayments.claimed(store, claimed.id(), START.plus(CLAIM));
  }

  @Test
  void refundIsNotSentDuringTheClaimButCanBePaidManually() {
    assertThat(sendRefunds()).isZero();
    engine.payments().recordManualRefund(claimed.id()).orElseThrow();
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void refundIsSentAgainUnderItsKeyWithinTheKeysLifetime() {
    clock.advance(CLAIM);
    assertThat(sendRefunds()).isOne();
    assertThat(provider.requests()).map(RefundRequest::key).containsExactly(keyOf(claimed));
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void refundWaitsForAnOperatorAfterTheKeysLifetime() {
    clock.advance(CLAIM.plus(FakeProvider.KEY_LIFETIME));
    sendRefundsFor(Duration.ofHours(1));
    assertThat(provider.requests()).isEmpty();
    PendingRefund stuck = pending().get(0);
    assertThat(stuck.status()).isEqualTo(PendingRefund.Status.NEEDS_OPERATOR);
    assertThat(stuck.lastError()).contains(keyOf(claimed));

    engine.payments().retryRefund(stuck.id()).orElseThrow();
    sendRefunds();
    assertThat(provider.refunds()).containsExactly("c 300");
  }

  @Test
  void refundThatTheProviderListsIsNotSentAgain() {
    provider.supportsListing = true;
    provider.refund("c", 300);
    clock.advance(CLAIM.plus(FakeProvider.KEY_LIFETIME));
    sendRefundsFor(Duration.ofHours(1));
    assertThat(provider.requests()).isEmpty();
    assertThat(pendingRefunds()).isEmpty();
  }
}
