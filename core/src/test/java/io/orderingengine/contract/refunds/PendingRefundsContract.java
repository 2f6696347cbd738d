package io.orderingengine.contract.refunds;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests which provider refunds become pending after refunds, cancellations, chargebacks and
 * dashboard refunds.
 */
abstract class PendingRefundsContract extends AbstractLedgerContract {
  private void refundInDashboard(long amount) {
    record(provider.refund("c", amount));
  }

  @Test
  void largestPaymentIsRefundedFirst() {
    order = place(500);
    received("a", 400);
    assertThat(received("b", 100).status()).isEqualTo(OrderStatus.PAID);
    refund(450);
    assertThat(pendingRefunds()).containsExactly("a 400", "b 50");
    sendRefunds();
    cancel();
    assertThat(pendingRefunds()).containsExactly("b 50");
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  @Test
  void paymentIsRefundedIfDisputeIsWonAfterCancellation() {
    received("c", 1_000);
    Order disputed = reversed("d1", 1_000);
    assertThat(disputed.toPay()).isEqualTo(Money.of(1_000));
    assertThat(disputed.state()).isEqualTo(OrderState.PAYMENT_REVERSED);
    cancel();
    assertThat(pendingRefunds()).isEmpty();
    reinstated("d1", 1_000);
    assertThat(pendingRefunds()).containsExactly("c 1000");
  }

  @Test
  void refundIsNotSentIfAlreadyMadeInDashboard() {
    received("c", 1_000);
    refundInDashboard(100);
    refund(100);
    assertThat(pendingRefunds()).isEmpty();
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 900");
  }

  /**
   * The oldest pending refund must stay unchanged, because it might already be in flight. Replacing
   * it with a smaller refund would create a new idempotency key, and the provider would execute
   * both refunds.
   */
  @Test
  void dashboardRefundReducesNewestPendingRefund() {
    received("c", 1_000);
    refund(600);
    PendingRefund inFlight = pending().get(0);
    cancel();
    refundInDashboard(100);
    assertThat(pendingRefunds()).containsExactly("c 600", "c 300");
    assertThat(pending().get(0)).isEqualTo(inFlight);
  }

  @Test
  void fullDashboardRefundClearsAllPendingRefunds() {
    received("c", 1_000);
    refund(40);
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 40", "c 960");
    refundInDashboard(1_000);
    assertThat(pendingRefunds()).isEmpty();
  }

  /**
   * Despite rounding in the individual refunds, the card and the balance must each get back exactly
   * what they paid.
   */
  @Test
  void sharedRefundsAreSplitProportionallyBetweenCardAndBalance() {
    engine.close();
    engine = anotherEngine().sharedRefunds(true).build();
    order = place(300);
    received("c", 700);
    refund(100);
    assertThat(pendingRefunds()).containsExactly("c 70");
    assertThat(balance(ada)).isEqualTo(4_730);
    refund(1);
    refund(1);
    assertThat(pendingRefunds()).containsExactly("c 70", "c 1");
    assertThat(balance(ada)).isEqualTo(4_731);
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 70", "c 1", "c 629");
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  /**
   * Keys must be globally unique, because two shops may share a provider account, and a shop may
   * restore its database from a backup.
   */
  @Test
  void refundKeyPrefixIsUniquePerEngine() {
    for (int i = 0; i < 3; i++) {
      order = place(0);
      received("c" + i, 1_001);
      reopen();
    }
    sendRefunds();
    assertThat(provider.requests())
        .extracting(request -> request.key().substring(0, 18))
        .as("the parts that say which engine has made the key")
        .hasSize(3)
        .doesNotHaveDuplicates();
  }

  @Test
  void concurrentDuplicateWebhooksAreCountedOnce() {
    received("c", 1_000);
    IntStream.range(0, 20).parallel().forEach(i -> reversed("d1", 300));
    assertThat(engine.orders().find(order).orElseThrow().toPay()).isEqualTo(Money.of(300));
    IntStream.range(0, 20).parallel().forEach(i -> reinstated("d1", 300));
    assertThat(engine.orders().find(order).orElseThrow().toPay()).isEqualTo(Money.ZERO);
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void reducedRefundGetsNewKey() {
    received("c", 1_000);
    cancel();
    String key = keyOf(pending().get(0));
    refundInDashboard(400);
    assertThat(pendingRefunds()).containsExactly("c 600");
    assertThat(keyOf(pending().get(0))).isNotEqualTo(key);
  }

  /**
   * The second refund is created by a process with a slower clock and lower ids. The webhook must
   * still be matched to the first refund.
   */
  @Test
  void webhookIsMatchedToOldestRefundDespiteSlowClock() {
    received("c", 1_000);
    try (OrderingEngine other = anotherEngine().build()) {
      other.orders().refundGoodwill(order, Money.of(300)).orElseThrow();
    }
    String first = keyOf(pending().get(0));
    clock.advance(Duration.ofSeconds(-2));
    refund(300);
    record(PaymentEvent.refunded("c", "re_1", Money.of(300)));
    assertThat(pending()).singleElement().extracting(this::keyOf).isNotEqualTo(first);
  }

  @Test
  void laterRefundsAreReducedIfDashboardRefundOverlapsARequest() {
    received("c", 1_000);
    refund(300);
    provider.beforeRequest = request -> record(provider.refund("c", 100));
    sendRefunds();
    assertThat(provider.refunds()).containsExactly("c 100", "c 300");
    refund(100);
    assertThat(pendingRefunds()).isEmpty();
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 600");
  }

  @Test
  @Tag("storage")
  void eachRefundIsListedOnceUntilItIsPaid() {
    received("c", 1_000);
    for (int attempt = 0; attempt < 2; attempt++) {
      engine.orders().refundGoodwill(order, Money.of(412), "sorry").orElseThrow();
      engine.orders().cancel(order, "cancel").orElseThrow();
      received("twice", 1_000);
    }
    reopen();
    PageRequest all = PageRequest.oldestFirst(100);
    List<PendingRefund> due = engine.payments().pendingRefunds(all).items();
    assertThat(due)
        .map(refund -> refund.reason() + " " + refund.paymentId() + " " + refund.amount())
        .containsExactly("REFUND c 412", "CANCELLATION c 588", "UNUSABLE_PAYMENT twice 1000");

    engine.payments().recordManualRefund(due.get(0).id()).orElseThrow();
    assertThat(engine.payments().pendingRefunds(all).items()).isEqualTo(due.subList(1, 3));
  }

  @Test
  void partialPaymentIsRefundedOnCancellation() {
    received("c", 600);
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 600");
  }

  @Test
  void latePaymentIsRefundedIfAcceptedOrderWasCancelled() {
    engine.orders().acceptUnpaid(order).orElseThrow();
    cancel();
    assertThat(received("c", 1_000).status()).isEqualTo(OrderStatus.CANCELLED);
    assertThat(pendingRefunds()).containsExactly("c 1000");
  }
}
