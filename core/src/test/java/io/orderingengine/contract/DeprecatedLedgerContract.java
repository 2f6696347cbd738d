package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.FakeProvider.Response;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Refund;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the deprecated payment methods in a shop that also uses the payment ledger. */
abstract class DeprecatedLedgerContract extends AbstractLedgerContract {
  private static final Duration HOUR = Duration.ofHours(1);

  @Test
  void partialPaymentIsRefundedOnCancellationEvenIfTrackingIsOff() {
    received("c", 600);
    try (OrderingEngine off = anotherEngine().repayments(false).build()) {
      assertThat(off.orders().cancel(order).orElseThrow().toReturn()).isEqualTo(Money.ZERO);
    }
    assertThat(pendingRefunds()).containsExactly("c 600");
  }

  @Test
  void sendingRefundsEnablesRefundTrackingInNewShop() {
    engine.payments().sendRefunds(provider, 1);
    engine.orders().confirmPayment(order, "c").orElseThrow();
    assertThat(cancel().toReturn()).isEqualTo(Money.ZERO);
    sendRefunds();
    assertThat(provider.refunds()).containsExactly("c 1000");
  }

  @Test
  void shopWithUntrackedPaymentsMustEnableTrackingExplicitly() {
    engine.orders().confirmPayment(order, "c").orElseThrow();
    assertThat(refund(100).toReturn()).isEqualTo(Money.of(100));
    assertThatThrownBy(() -> received("c", 1_000))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("repayments(true)");
    anotherEngine().repayments(true).build().close();
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 900");
    try (OrderingEngine off = anotherEngine().repayments(false).build()) {
      assertThatThrownBy(() -> off.payments().pendingRefunds(order))
          .hasMessageContaining("repayments(false)");
    }
  }

  @Test
  void proportionalRefundsAddUpToCardPaymentWhenTrackingIsOff() {
    try (OrderingEngine shared = anotherEngine().sharedRefunds(true).build()) {
      OrderId id =
          shared.orders().place(cart(ada, mug, 2).fromBalance(Money.of(500))).orElseThrow().id();
      shared.orders().confirmPayment(id, "c").orElseThrow();
      Money first = shared.orders().refund(id, Money.of(400)).orElseThrow().toReturn();
      assertThat(first.plus(shared.orders().cancel(id).orElseThrow().toReturn()))
          .isEqualTo(Money.of(500));
    }
  }

  @Test
  void recordedPaymentCannotConfirmAnotherOrder() {
    received("c", 1_000);
    OrderId other = place(0);
    assertThat(engine.orders().confirmPayment(other, "c").rejection()).contains(new KeyReused("c"));
    assertThat(new KeyReused("c").message()).doesNotContain("new key");
  }

  @Test
  void amountToReturnIsZeroIfAnotherEngineEnabledRefundTracking() {
    try (OrderingEngine second = anotherEngine().build()) {
      received("c", 1_000);
      Refund refund = second.orders().refund(order, Money.of(100)).orElseThrow();
      Order cancelled = second.orders().cancel(order).orElseThrow();
      assertThat(List.of(refund.toReturn(), cancelled.toReturn())).containsOnly(Money.ZERO);
    }
  }

  @Test
  void sendRefundsReturnsNumberOfSendAttempts() {
    long paid = received("c", 1_000).version();
    assertThatThrownBy(() -> engine.payments().ifVersion(paid).sendRefunds(provider, 1))
        .hasMessageContaining("ifVersion");
    refund(300);
    cancel();
    assertThat(engine.payments().sendRefunds(provider, 1)).isOne();
    provider.response = Response.FAILS;
    assertThat(engine.payments().sendRefunds(provider, 9)).isOne();
    assertThat(engine.payments().sendRefunds(provider, 9)).isZero();
    assertThat(provider.refunds()).containsExactly("c 300");
  }

  @Test
  void legacyRefundIsCountedOnceDespiteUnrelatedWebhook() {
    received("c", 1_000);
    refundWithoutAnId(200);
    try (OrderingEngine old = anotherEngine().repayments(true).build()) {
      record(PaymentEvent.refunded("c", "re_dashboard", Money.of(7)));
      old.repayments().returned("c", "re_job", Money.of(200)).orElseThrow();
    }
    assertThat(amountDue()).isEqualTo(7);
  }

  @Test
  void refundClaimedThroughDeprecatedApiIsNotSentButCanBePaidManually() {
    received("c", 1_000);
    refund(300);
    long id = pending().get(0).id();
    try (OrderingEngine old = anotherEngine().repayments(true).build()) {
      assertThat(old.repayments().claim(id, HOUR)).isTrue();
    }
    assertThat(sendRefunds()).isZero();
    engine.payments().recordManualRefund(id).orElseThrow();
    assertThat(pendingRefunds()).isEmpty();
  }

  private void refundWithoutAnId(long amount) {
    refund(amount);
    try (OrderingEngine old = anotherEngine().repayments(true).build()) {
      old.repayments().done(pending().get(0).id()).orElseThrow();
    }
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
