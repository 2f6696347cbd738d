package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.StoredPayments;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Money;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests stored refunds that were sent without recording the provider's id. */
abstract class UnidentifiedRefundsContract extends AbstractLedgerContract {
  private static final Duration HOUR = Duration.ofHours(1);

  @Test
  void refundIsCountedOnceDespiteUnrelatedWebhook() {
    received("c", 1_000);
    refundWithoutAnId(200);
    record(PaymentEvent.refunded("c", "re_dashboard", Money.of(7)));
    Order after = record(PaymentEvent.refunded("c", "re_job", Money.of(200)));
    assertThat(after.heldFromProviders()).isEqualTo(Money.of(793));
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 793");
  }

  @Test
  void failedRefundIsPendingAgainWithNewKey() {
    received("c", 1_000);
    refund(300);
    PendingRefund sent = pending().get(0);
    StoredPayments.sentWithoutId(engine, store, sent.id());
    record(PaymentEvent.refundFailed("c", "re_1", Money.of(300)));
    record(PaymentEvent.refundFailed("c", "re_1", Money.of(300)));
    record(PaymentEvent.refunded("c", "re_1", Money.of(300)));
    assertThat(pendingRefunds()).containsExactly("c 300");
    assertThat(keyOf(pending().get(0))).hasSize(36).isNotEqualTo(keyOf(sent));
  }

  @Test
  void refundIsNotMistakenForEarlierRefundWhenResponseIsLost() {
    received("c", 1_000);
    refundWithoutAnId(300);
    refund(300);
    provider.responsesToLose = 1;
    sendRefunds();
    provider.expireKeys();
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 300");
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 400");
  }

  @Test
  void refundIsCountedOnceIfWebhookArrivesDuringNextRefund() {
    received("c", 1_000);
    provider.supportsListing = false;
    refundWithoutAnId(300);
    refund(300);
    provider.beforeResponse = own -> record(PaymentEvent.refunded("c", "earlier", Money.of(300)));
    sendRefunds();
    assertThat(amountDue()).isZero();
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 400");
  }

  @Test
  void refundIsMatchedToOnlyOneWebhookWhenResponseIsLost() {
    received("c", 1_000);
    provider.supportsListing = false;
    refundWithoutAnId(300);
    refund(300);
    provider.responsesToLose = 1;
    sendRefunds();
    record(PaymentEvent.refunded("c", "earlier", Money.of(300)));
    record(PaymentEvent.refunded("c", "re_1", Money.of(300)));
    assertThat(amountDue()).isZero();
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void refundIsNotMistakenForEarlierRefundWhenWebhookPrecedesResponse() {
    received("c", 1_000);
    refundWithoutAnId(300);
    refund(300);
    provider.beforeResponse = this::record;
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 300");
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 400");
  }
}
