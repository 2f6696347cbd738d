package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.model.PaymentIntent;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StripeWebhookTest extends StripeFixture {
  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"", "t", "t=x,v1=00", "t=1,v1", "t=1,v1=00"})
  void missingOrMalformedSignatureIsRefused(String signature) throws Exception {
    assertThat(send(MockStripe.event(SUCCEEDED, charge(1_000)), signature)).isEqualTo(400);
    assertThat(due()).isEqualTo(1_000);
  }

  @Test
  void wrongOrStaleSignatureIsRefused() throws Exception {
    String body = MockStripe.event(SUCCEEDED, charge(1_000));
    Instant now = Instant.now();
    assertThat(send(body, MockStripe.sign(body, "whsec_other", now))).isEqualTo(400);
    assertThat(send(body + " ", MockStripe.sign(body, MockStripe.SECRET, now))).isEqualTo(400);
    assertThat(send(body, MockStripe.sign(body, MockStripe.SECRET, now.minusSeconds(301))))
        .isEqualTo(400);
    assertThat(due()).isEqualTo(1_000);
    assertThat(send(body)).isEqualTo(200);
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void oversizedBodyIsRefused() throws Exception {
    InputStream endless =
        new InputStream() {
          @Override
          public int read() {
            return ' ';
          }

          @Override
          public int read(byte[] buffer, int offset, int length) {
            return length;
          }
        };
    assertThat(stripe.handleWebhook(endless, "t=1,v1=00")).isEqualTo(413);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[]", "{}", "{\"type\": \"refund.created\", \"livemode\": false}"})
  void malformedEventIsRefused(String body) throws Exception {
    assertThat(send(body)).isEqualTo(400);
  }

  @Test
  void eventIsIgnoredWhenLiveModeDiffersOrTypeIsIrrelevant() throws Exception {
    String payment = charge(1_000);
    String sandbox = MockStripe.event(SUCCEEDED, payment);
    int requests = account.requests();
    assertThat(send(sandbox.replace("false", "true"))).isEqualTo(200);
    deliver("customer.created", payment);
    assertThat(account.requests()).isEqualTo(requests);
    assertThat(due()).isEqualTo(1_000);
  }

  @Test
  void paymentInOtherCurrencyIsNotRecorded() throws Exception {
    String payment = charge(1_000);
    account.set(payment, "currency", "jpy");
    deliver(SUCCEEDED, payment);
    assertThat(engine.payments().history(order)).isEmpty();
    assertThatThrownBy(() -> stripe.events(payment)).hasMessageContaining("jpy");
  }

  @Test
  void onlyCapturedAmountIsRecordedAfterPartialCapture() throws Exception {
    deliver(SUCCEEDED, charge(600));
    assertThat(due()).isEqualTo(400);
    assertThat(stripe.createPaymentIntent(order).orElseThrow().getAmount()).isEqualTo(400);
  }

  @Test
  void uncapturedRemainderIsNotRecordedAsRefund() throws Exception {
    String payment = charge(600);
    var reversal = Map.of("id", "txn_1", "reporting_category", "partial_capture_reversal");
    account.set(refund(payment, 400, "succeeded"), "balance_transaction", reversal);
    refund(payment, 100, "succeeded");
    deliver("charge.refunded", payment);
    assertThat(due()).isEqualTo(500);
  }

  @Test
  void releasedAuthorizationIsNotRecordedAsRefund() throws Exception {
    String payment = charge(0);
    refund(payment, 1_000, "succeeded");
    deliver("charge.refunded", payment);
    assertThat(engine.payments().history(order)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {SUCCEEDED, "refund.created", "charge.dispute.funds_withdrawn"})
  void paymentUnrelatedToAnyOrderIsIgnored(String type) throws Exception {
    String invoice =
        account.add("pi", Map.of("amount", 1_000, "amount_received", 1_000, "currency", "usd"));
    refund(invoice, 300, "succeeded");
    dispute(invoice, "lost", List.of(balanceTransaction(-1_000, "usd")));
    deliver(type, invoice);
    deliver(type, "pi_of_connected_account");
    deliver("refund.created", null); // a charge without a PaymentIntent
    assertThat(engine.payments().history(order)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"staging, 0", "shop, 1"})
  void shopsWithSameOrderIdDoNotCollide(String name, int secondsLater) throws Exception {
    try (TestShop other = TestShop.open()) {
      other.clock().advance(Duration.ofSeconds(secondsLater));
      assertThat(place(other, 1_000)).isEqualTo(order);
      PaymentIntent theirs =
          settings().shop(name).build(other.engine()).createPaymentIntent(order).orElseThrow();
      assertThat(charge(0)).isNotEqualTo(theirs.getId());
      account.set(theirs.getId(), "amount_received", 1_000);
      deliver(SUCCEEDED, theirs.getId());
      assertThat(due()).isEqualTo(1_000);
    }
  }

  @Test
  void webhookForUnknownOrderIsRetriedOnlyWhilePaymentIsRecent() throws Exception {
    String payment = charge(1_000);
    try (TestShop empty = TestShop.open()) {
      stripe = settings().build(empty.engine());
      assertThat(send(MockStripe.event(SUCCEEDED, payment))).isEqualTo(503);
      account.set(payment, "created", Instant.now().getEpochSecond() - 601);
      assertThat(send(MockStripe.event(SUCCEEDED, payment))).isEqualTo(200);
    }
  }

  @Test
  void refundIsRecordedWhenPaymentWasEnteredManually() throws Exception {
    String payment =
        account.add("pi", Map.of("amount", 1_000, "amount_received", 1_000, "currency", "usd"));
    engine.payments().record(order, PaymentEvent.received(payment, Money.of(1_000))).orElseThrow();
    refund(payment, 300, "succeeded");
    deliver("refund.created", payment);
    assertRefundedAndNothingDue(300);
  }

  @ParameterizedTest
  @CsvSource({
    "pending, failed, refund.failed",
    "succeeded, failed, refund.updated",
    "requires_action, canceled, refund.updated",
    "pending, canceled, charge.refund.updated",
    "pending, failed, charge.refunded"
  })
  void recordedRefundIsUndoneWhenItFailsLater(String before, String after, String type)
      throws Exception {
    String payment = pay();
    String refund = refund(payment, 300, before);
    deliver("refund.created", payment);
    assertRefundedAndNothingDue(300);
    account.set(refund, "status", after);
    deliver(type, payment);
    assertRefundedAndNothingDue(0);
  }

  @Test
  void cancelledOrderGetsNoPaymentIntentEvenAfterDispute() throws Exception {
    String payment = pay();
    engine.orders().cancel(order).orElseThrow();
    assertThat(shop.runMaintenance().sentRefunds()).isEqualTo(1);
    dispute(payment, "lost", List.of(balanceTransaction(-1_000, "usd")));
    deliver("charge.dispute.closed", payment);
    assertThat(due()).isEqualTo(1_000);
    assertThat(stripe.createPaymentIntent(order)).isEmpty();
  }

  @Test
  void disputeInquiryDoesNotReversePayment() throws Exception {
    String payment = pay();
    dispute(payment, "warning_needs_response", List.of());
    deliver("charge.dispute.created", payment);
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.payments().history(order)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"usd, -1000, 300", "eur, -900, 270"})
  void earlierRefundIsNotDeductedTwiceWhenDisputeIsLost(String settled, long out, long back)
      throws Exception {
    String payment = pay();
    engine.orders().refundGoodwill(order, Money.of(300), "goodwill").orElseThrow();
    assertThat(shop.runMaintenance().sentRefunds()).isEqualTo(1);
    dispute(
        payment,
        "lost",
        List.of(balanceTransaction(out, settled), balanceTransaction(back, settled)));
    deliver("charge.dispute.funds_reinstated", payment);
    assertThat(engine.payments().history(order))
        .extracting(recorded -> recorded.event().type() + " " + recorded.event().amount().amount())
        .containsExactlyInAnyOrder(
            "RECEIVED 1000", "REFUNDED 300", "REVERSED 1000", "REINSTATED 300");
    assertThat(due()).isEqualTo(700);
  }

  @ParameterizedTest
  @CsvSource({"usd, -1000, 1000", "eur, -900, 880", "eur, -900, 920"})
  void wonDisputeReinstatesFullAmount(String settled, long out, long back) throws Exception {
    String payment = pay();
    String dispute = dispute(payment, "needs_response", List.of(balanceTransaction(out, settled)));
    deliver("charge.dispute.funds_withdrawn", payment);
    assertThat(due()).isEqualTo(1_000);
    account.set(dispute, "status", "won");
    account.set(
        dispute,
        "balance_transactions",
        List.of(balanceTransaction(out, settled), balanceTransaction(back, settled)));
    deliver("charge.dispute.closed", payment);
    assertThat(due()).isZero();
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {SUCCEEDED, "refund.failed", "charge.dispute.funds_reinstated"})
  void resultIsSameWhenEventsAreReorderedOrDuplicated(String first) throws Exception {
    String payment = charge(1_000);
    refund(payment, 200, "failed");
    refund(payment, 300, "succeeded");
    dispute(
        payment,
        "won",
        List.of(balanceTransaction(1_000, "usd"), balanceTransaction(-1_000, "usd")));
    deliver(first, payment);
    assertRefundedAndNothingDue(300);
    long version = current().version();
    for (String type : List.of(first, "refund.created", "charge.dispute.created", SUCCEEDED)) {
      deliver(type, payment);
    }
    assertThat(current().version()).isEqualTo(version);
  }

  @Test
  void allPagesOfRefundListAreRead() throws Exception {
    String payment = pay();
    for (int i = 0; i < 205; i++) {
      refund(payment, 1, "succeeded");
    }
    account.failNext("starting_after", 429);
    assertThat(send(MockStripe.event("refund.created", payment))).isEqualTo(503);
    deliver("refund.created", payment);
    assertRefundedAndNothingDue(205);
  }

  @ParameterizedTest
  @CsvSource({"payment_intents, 429", "payment_intents, 401", "refunds, 500", "disputes, 503"})
  void stripeApiFailureReturns503(String request, int status) throws Exception {
    String payment = charge(1_000);
    account.failNext(request, status);
    assertThat(send(MockStripe.event(SUCCEEDED, payment))).isEqualTo(503);
    deliver(SUCCEEDED, payment);
    assertThat(due()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"403, 200", "503, 503"})
  void paymentIsRecordedEvenIfListingDisputesFails(int failure, int response) throws Exception {
    String payment = charge(1_000);
    account.failNext("disputes", failure);
    assertThat(send(MockStripe.event(SUCCEEDED, payment))).isEqualTo(response);
    assertPaidWithoutRefund();
    account.failNext("disputes", failure);
    assertThat(send(MockStripe.event("charge.dispute.created", payment))).isEqualTo(503);
  }

  @Test
  void paymentIsClosedAndRefundedWhenApiKeyCannotReadDisputes() throws Exception {
    charge(1_000);
    account.failNext("disputes", 403);
    passDeadline();
    assertPaidWithoutRefund();
    engine.orders().cancel(order).orElseThrow();
    account.failNext("disputes", 403);
    assertThat(shop.runMaintenance().sentRefunds()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "payment_intent.succeeded, pi, payment_intents",
    "charge.captured, ch, charges",
    "charge.refunded, ch, charges",
    "charge.refund.updated, re, refunds",
    "refund.failed, re, refunds",
    "charge.dispute.closed, dp, disputes",
    "checkout.session.completed, cs, sessions"
  })
  void thinEventIsRecorded(String type, String prefix, String resource) throws Exception {
    String payment = charge(1_000);
    var fields =
        Map.of(
            "payment_intent",
            payment,
            "amount",
            1,
            "status",
            "failed",
            "balance_transactions",
            List.of());
    String id = prefix.equals("pi") ? payment : account.add(prefix, fields);
    String body =
        """
        {"id": "evt_1", "object": "v2.core.event", "type": "v1.%s", "livemode": false,
         "related_object": {"id": "%s"}}
        """
            .formatted(type, id);
    account.failNext(resource + "/" + id, 503);
    assertThat(send(body)).isEqualTo(503);
    assertThat(send(body)).isEqualTo(200);
    assertThat(due()).isZero();
  }

  @Test
  void wrongSecretIsLoggedOncePerMinute() throws Exception {
    var logger = java.util.logging.Logger.getLogger("io.orderingengine.stripe");
    List<String> lines = new ArrayList<>();
    logger.setFilter(line -> !lines.add(line.getLevel() + " " + line.getMessage()));
    try {
      for (int i = 0; i < 3; i++) {
        assertThat(send("{}", MockStripe.sign("{}", "whsec_other", Instant.now()))).isEqualTo(400);
      }
    } finally {
      logger.setFilter(null);
    }
    assertThat(lines)
        .singleElement()
        .asString()
        .startsWith("WARNING")
        .contains("webhook secret")
        .doesNotContain("whsec_");
  }

  @Test
  void storeFailureReturns503() throws Exception {
    String payment = charge(1_000);
    shop.store().goDown();
    assertThat(send(MockStripe.event(SUCCEEDED, payment))).isEqualTo(503);
    shop.store().recover();
    deliver(SUCCEEDED, payment);
    assertThat(due()).isZero();
  }

  @Test
  void eventRejectedByLedgerIsAcknowledged() throws Exception {
    String payment = pay();
    String refund = refund(payment, 300, "succeeded");
    engine
        .payments()
        .record(order, PaymentEvent.refunded(payment, refund, Money.of(1)))
        .orElseThrow();
    deliver("refund.created", payment);
    assertRefundedAndNothingDue(1);
  }

  private void assertRefundedAndNothingDue(long expected) {
    List<PaymentEvent> events =
        engine.payments().history(order).stream().map(RecordedPaymentEvent::event).toList();
    long refunded =
        events.stream()
            .filter(event -> event.type() == PaymentEvent.Type.REFUNDED)
            .filter(
                event ->
                    !events.contains(
                        PaymentEvent.refundFailed(event.paymentId(), event.id(), event.amount())))
            .mapToLong(event -> event.amount().amount())
            .sum();
    assertThat(refunded).isEqualTo(expected);
    assertThat(due()).isZero();
  }
}
