package io.orderingengine.examples.providers;

import static io.orderingengine.examples.providers.MockAdyen.KEY;
import static io.orderingengine.examples.providers.MockAdyen.PAYMENT;
import static io.orderingengine.examples.providers.ProviderTestFixture.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.adyen.Client;
import com.adyen.enums.Environment;
import com.adyen.service.checkout.ModificationsApi;
import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AdyenPaymentsTest {
  private static final String OLD_KEY = "AB".repeat(32);

  private final ProviderTestFixture shop = new ProviderTestFixture(AdyenPayments.class);
  private final MockAdyen mock = new MockAdyen();
  private final Client client = new Client("api-key", Environment.TEST);
  private AdyenPayments adyen;

  @BeforeEach
  void connect() {
    adyen = create(shop.engine, List.of(KEY, OLD_KEY));
    shop.refundWith(adyen);
    mock.reference = adyen.reference(shop.id);
  }

  private AdyenPayments create(OrderingEngine engine, List<String> keys) {
    var api = new ModificationsApi(client, mock.uri().toString());
    Currency currency = Currency.getInstance(mock.currency);
    return new AdyenPayments(engine, api, "ShopECOM", keys, "mugs", currency);
  }

  @AfterEach
  void close() throws IOException {
    shop.close();
    client.close();
    mock.close();
  }

  /** Delivers each queued webhook twice. */
  private void deliver() throws IOException {
    deliver(mock.takeWebhooks());
  }

  private void deliver(List<String> webhooks) throws IOException {
    deliverOnce(webhooks);
    var ledger = shop.ledger();
    deliverOnce(webhooks);
    assertThat(shop.ledger()).as("the ledger after duplicates").isEqualTo(ledger);
  }

  private void deliverOnce(List<String> webhooks) throws IOException {
    for (String webhook : webhooks) {
      assertThat(adyen.webhook(body(webhook))).isEqualTo(200);
    }
  }

  private void deliver(boolean isReversed) throws IOException {
    List<String> webhooks = mock.takeWebhooks();
    if (isReversed) {
      Collections.reverse(webhooks);
    }
    deliver(webhooks);
  }

  private void pay() throws IOException {
    mock.authorise(1_000);
    deliver();
    assertThat(shop.order().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  private String authorisation() {
    return mock.webhook("AUTHORISATION", true, PAYMENT, "", 1_000, "");
  }

  @Test
  void storeCreditAndExchangeAreNotRefunded() throws IOException {
    pay();
    shop.exchangeAndCredit(300);
    shop.sendRefunds();
    deliver();
    shop.assertSettled(mock.held, 1_000);
    shop.cancel();
    shop.sendRefunds();
    deliver();
    shop.assertSettled(mock.held, 300);
  }

  @Test
  void forgedAndUnsignedWebhooksAreRefused() throws IOException {
    String cheap = mock.webhook("AUTHORISATION", true, PAYMENT, "", 7, "");
    assertThat(adyen.webhook(body(cheap.replace("\"value\":7", "\"value\":1000")))).isEqualTo(401);
    assertThat(adyen.webhook(body(authorisation().replace("hmacSig", "x")))).isEqualTo(401);
    String extraItem = "[{\"NotificationRequestItem\":{}},";
    assertThat(adyen.webhook(body(authorisation().replace("[", extraItem)))).isEqualTo(401);
    mock.key = "CD".repeat(32);
    assertThat(adyen.webhook(body(authorisation()))).isEqualTo(401);
    assertThat(shop.ledger()).isEmpty();
  }

  @Test
  void previousHmacKeyIsAcceptedDuringRotation() throws IOException {
    mock.key = OLD_KEY;
    pay();
    shop.assertSettled(mock.held, 1_000);
  }

  @Test
  void invalidHmacKeyIsRejectedWithoutBeingDisclosed() {
    assertThatThrownBy(() -> create(shop.engine, List.of("s3cret")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("s3cret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "[]", "{}", "null", "{\"notificationItems\":[{}]}"})
  void malformedBodyIsRefused(String text) throws IOException {
    assertThat(adyen.webhook(body(text))).isEqualTo(400);
  }

  @Test
  void oversizedBodyIsRefused() throws IOException {
    assertThat(adyen.webhook(ProviderTestFixture.endlessBody())).isEqualTo(413);
  }

  @Test
  void eventsOfOtherShopsAreIgnored() throws IOException {
    mock.account = "OtherECOM";
    mock.authorise(1_000);
    mock.account = "ShopECOM";
    for (String reference : List.of("cups-" + shop.id, "" + shop.id, "", "mugs-x")) {
      mock.reference = reference;
      mock.authorise(1_000);
      mock.book("CHARGEBACK", "D1", PAYMENT, 1_000, -1_000);
    }
    deliver();
    assertThat(shop.ledger()).isEmpty();
    assertThat(shop.errors).isEmpty();
  }

  @Test
  void liveShopIgnoresPaymentFromTestEnvironment() throws IOException {
    client.getConfig().setEnvironment(Environment.LIVE);
    deliver(List.of(authorisation()));
    assertThat(shop.ledger()).isEmpty();
    assertThat(shop.errors).first().asString().contains("other environment");
    mock.isLive = true;
    pay();
  }

  @Test
  void paymentInWrongCurrencyIsLoggedButNotRecorded() throws IOException {
    mock.currency = "JPY";
    deliver(List.of(authorisation()));
    assertThat(shop.ledger()).isEmpty();
    assertThat(shop.errors).first().asString().contains(PAYMENT, "no amount in EUR");
  }

  @Test
  void unrecordableEventsDoNotBlockLaterEvents() throws IOException {
    mock.book("CHARGEBACK", "D1", "", 1_000, 0); // the order has no payment yet
    mock.book("REFUND", "R0", PAYMENT, 0, 0);
    mock.reference = "mugs-987654321";
    mock.book("AUTHORISATION", "PAYMENT000000002", "", 1_000, 0);
    deliver();
    assertThat(shop.errors).hasSize(6);
    mock.reference = adyen.reference(shop.id);
    pay();
    mock.book("REFUND", "R1", PAYMENT, 300, -300);
    mock.book("REFUND", "R1", PAYMENT, 200, 0);
    deliver();
    assertThat(shop.errors).hasSize(8);
    assertThat(shop.held()).isEqualTo(mock.held);
  }

  @Test
  void webhookIsNotAcknowledgedWhenStoreFails() throws IOException {
    try (TestShop failing = TestShop.open()) {
      OrderId order = ProviderTestFixture.place(failing.engine());
      adyen = create(failing.engine(), List.of(KEY));
      mock.reference = adyen.reference(order);
      failing.store().goDown();
      assertThatThrownBy(() -> adyen.webhook(body(authorisation())))
          .isInstanceOf(StoreException.class);
      failing.store().recover();
      deliver(List.of(authorisation()));
      assertThat(failing.engine().orders().find(order).orElseThrow().state())
          .isEqualTo(OrderState.AWAITING_SHIPMENT);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "AUTHORISATION, false",
    "CANCELLATION, false",
    "TECHNICAL_CANCEL, false",
    "CAPTURE, false",
    "CAPTURE, true",
    "NOTIFICATION_OF_CHARGEBACK, true",
    "REQUEST_FOR_INFORMATION, true",
    "A_FUTURE_EVENT, true"
  })
  void eventWithoutFinancialEffectIsIgnored(String code, boolean success) throws IOException {
    pay();
    deliver(List.of(mock.webhook(code, success, "OTHER", PAYMENT, 1_000, "")));
    shop.assertSettled(mock.held, 1_000);
  }

  @ParameterizedTest
  @CsvSource({
    "CANCELLATION, false", "CANCELLATION, true",
    "TECHNICAL_CANCEL, false", "TECHNICAL_CANCEL, true",
    "CANCEL_OR_REFUND, false", "CANCEL_OR_REFUND, true",
    "CAPTURE_FAILED, false", "CAPTURE_FAILED, true",
    "EXPIRE, false", "EXPIRE, true",
    "CHARGEBACK, false", "CHARGEBACK, true"
  })
  void orderCannotBeShippedAfterReversalOrRefund(String code, boolean isReversed)
      throws IOException {
    mock.authorise(1_000);
    mock.book(code, "M1", PAYMENT, 1_000, -1_000);
    deliver(isReversed);
    shop.assertSettled(mock.held, 0);
    boolean isRefund = code.equals("CANCEL_OR_REFUND");
    assertThat(shop.order().state())
        .isEqualTo(isRefund ? OrderState.REFUNDED : OrderState.PAYMENT_REVERSED);
    assertThat(shop.order().toPay()).isEqualTo(Money.of(isRefund ? 0 : 1_000));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void expiredPaymentIsReversedEvenIfOriginalReferenceIsMissing(boolean isReversed)
      throws IOException {
    mock.authorise(1_000);
    mock.book("EXPIRE", PAYMENT, "", 1_000, -1_000);
    deliver(isReversed);
    shop.assertSettled(mock.held, 0);
    assertThat(shop.order().state()).isNotEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void paymentIsReversedOnceWhenItExpiresAfterFailedCapture() throws IOException {
    pay();
    mock.book("CAPTURE_FAILED", "C1", PAYMENT, 1_000, -1_000);
    mock.book("EXPIRE", PAYMENT, "", 1_000, 0);
    deliver();
    shop.assertSettled(mock.held, 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void paymentIsRestoredAfterRecapture(boolean isReversed) throws IOException {
    mock.authorise(1_000);
    mock.book("CAPTURE", "C1", PAYMENT, 1_000, 0);
    mock.book("CAPTURE_FAILED", "C1", PAYMENT, 1_000, -1_000);
    mock.recapture(1_000);
    deliver(isReversed);
    shop.assertSettled(mock.held, 1_000);
    assertThat(shop.order().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void remainderIsStillDueAfterPartialCapture(boolean isReversed) throws IOException {
    mock.authorise(1_000);
    mock.book("CAPTURE", "C1", PAYMENT, 600, -400);
    deliver(isReversed);
    mock.book("EXPIRE", PAYMENT, "", 1_000, 0);
    deliver();
    shop.assertSettled(mock.held, 600);
    assertThat(shop.order().toPay()).isEqualTo(Money.of(400));
  }

  @Test
  void partialCaptureIsKeptWhenExpiryWebhookArrivesFirst() throws IOException {
    pay();
    mock.book("EXPIRE", PAYMENT, "", 1_000, 0);
    mock.book("CAPTURE", "C1", PAYMENT, 600, -400);
    deliver();
    shop.assertSettled(mock.held, 600);
    mock.book("CAPTURE_FAILED", "C1", PAYMENT, 600, -600);
    deliver();
    shop.assertSettled(mock.held, 0);
  }

  @Test
  void onlyCapturedAmountIsRefundedWhenCaptureWebhookIsLate() throws IOException {
    pay();
    mock.book("CANCEL_OR_REFUND", "R1", PAYMENT, 1_000, -600);
    mock.book("CAPTURE", "C1", PAYMENT, 600, -400);
    deliver();
    shop.assertSettled(mock.held, 0);
    assertThat(shop.order().state()).isEqualTo(OrderState.REFUNDED);
    mock.book("REFUND_FAILED", "R1", PAYMENT, 600, 600);
    deliver();
    shop.assertSettled(mock.held, 600);
    assertThat(shop.order().toPay()).isEqualTo(Money.of(400));
  }

  @Test
  void secondChargebackIsMatchedToPaymentByDisputeId() throws IOException {
    pay();
    mock.book("CHARGEBACK", "D1", PAYMENT, 1_000, -1_000);
    mock.book("AUTHORISATION", "PAYMENT000000002", "", 200, 200);
    mock.book("CHARGEBACK_REVERSED", "D1", "", 1_000, 1_000);
    deliver();
    assertThat(shop.held()).isEqualTo(mock.held).isEqualTo(1_200);
    mock.book("SECOND_CHARGEBACK", "D1", "", 1_000, -1_000);
    deliver();
    shop.assertSettled(mock.held, 200);
    assertThat(shop.order().state()).isNotEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void disputeIsRecordedOnlyIfPaymentCanBeIdentified() throws IOException {
    pay();
    mock.book("CHARGEBACK", "D1", "", 300, -300);
    mock.book("AUTHORISATION", "PAYMENT000000002", "", 300, 300);
    deliver();
    shop.assertSettled(mock.held, 1_000);
    deliver(List.of(mock.webhook("CHARGEBACK", true, "D2", "", 300, "")));
    assertThat(shop.held()).isEqualTo(1_000);
    assertThat(shop.errors).first().asString().contains("D2", "needs an operator");
  }

  static IntStream seeds() {
    return IntStream.range(0, 10);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void ledgerIsCorrectWhenWebhooksArriveInRandomOrder(int seed) throws IOException {
    mock.authorise(1_000);
    mock.book("CAPTURE", "C1", PAYMENT, 1_000, 0);
    mock.book("REFUND", "R1", PAYMENT, 300, -300);
    mock.book("REFUND_FAILED", "R1", PAYMENT, 300, 300);
    mock.book("REFUND", "R2", PAYMENT, 200, -200);
    mock.book("REFUNDED_REVERSED", "R2", PAYMENT, 200, 200);
    mock.book("REFUND", "R3", PAYMENT, 100, -100);
    mock.book("CHARGEBACK", "D1", PAYMENT, 500, -500);
    mock.book("CHARGEBACK_REVERSED", "D1", PAYMENT, 500, 500);
    mock.book("SECOND_CHARGEBACK", "D1", PAYMENT, 500, -500);
    List<String> webhooks = mock.takeWebhooks();
    Collections.shuffle(webhooks, new Random(seed));
    deliver(webhooks);
    shop.assertSettled(mock.held, 400);
    assertThat(shop.order().toPay()).isEqualTo(Money.of(500));
  }

  @Test
  void dashboardRefundIsMatchedByPaymentId() throws IOException {
    pay();
    mock.reference = "goodwill";
    mock.book("REFUND", "R1", PAYMENT, 300, -300);
    deliver();
    shop.assertSettled(mock.held, 700);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void cancellationSendsExactlyOneReversal(boolean isCaptured) throws IOException {
    mock.isCaptured = isCaptured;
    pay();
    shop.cancel();
    for (int run = 0; run < 120; run++) {
      shop.sendRefunds();
      deliver();
    }
    assertThat(mock.requests).containsExactly("POST reversals");
    shop.assertSettled(mock.held, 0);
  }

  @Test
  void partialRefundOfUncapturedPaymentNeedsOperator() throws IOException {
    mock.isCaptured = false;
    pay();
    shop.refund(300);
    for (int run = 0; run < 120; run++) {
      shop.sendRefunds();
      deliver();
    }
    assertThat(mock.requests).hasSize(10);
    PendingRefund refund = shop.pending().get(0);
    assertThat(refund.status()).isEqualTo(PendingRefund.Status.NEEDS_OPERATOR);
    mock.isCaptured = true;
    shop.engine.payments().retryRefund(refund.id()).orElseThrow();
    shop.sendRefunds();
    deliver();
    shop.assertSettled(mock.held, 700);
  }

  @Test
  void pendingRefundsAreResolvedWhenPaymentIsCancelledAtAdyen() throws IOException {
    mock.isCaptured = false;
    pay();
    shop.refund(300);
    shop.cancel();
    for (int run = 0; run < 120; run++) {
      shop.sendRefunds();
      deliver();
    }
    assertThat(mock.requests).hasSizeLessThanOrEqualTo(20);
    mock.book("CANCELLATION", "M1", PAYMENT, 1_000, -1_000);
    deliver();
    shop.assertSettled(mock.held, 0);
  }

  @Test
  void refusedReversalIsSentAgain() throws IOException {
    pay();
    shop.cancel();
    mock.refusesRefunds = true;
    shop.sendRefunds();
    deliver();
    assertThat(shop.held()).isEqualTo(mock.held).isEqualTo(1_000);
    mock.refusesRefunds = false;
    shop.sendRefunds();
    deliver();
    shop.assertSettled(mock.held, 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void refundIsMadeOnceDespiteLostResponseAndRestart(boolean isWebhookFirst) throws IOException {
    pay();
    shop.refund(300);
    mock.losesResponses = true;
    assertThat(shop.maintainAfter(Duration.ZERO)).isOne();
    mock.losesResponses = false;
    shop.restart();
    connect();
    if (isWebhookFirst) {
      deliver();
    }
    shop.sendRefunds();
    deliver();
    shop.assertSettled(mock.held, 700);
    shop.refund(300); // would be blocked if the first refund were still unresolved
    shop.sendRefunds();
    deliver();
    shop.assertSettled(mock.held, 400);
  }

  @Test
  void refundWithUnknownOutcomeIsNotRetriedAfterKeyExpires() throws IOException {
    pay();
    shop.refund(300);
    mock.losesResponses = true;
    assertThat(shop.maintainAfter(Duration.ZERO)).isOne();
    mock.losesResponses = false;
    mock.forgetKeys();
    assertThat(shop.maintainAfter(Duration.ofDays(7))).isZero();
    assertThat(shop.pending().get(0).status()).isEqualTo(PendingRefund.Status.NEEDS_OPERATOR);
    deliver();
    shop.assertSettled(mock.held, 700);
  }

  @Test
  void refundIsRetriedAfterOutage() throws IOException {
    pay();
    shop.refund(300);
    mock.outage = new MockProvider.Response(500, "{}");
    assertThat(shop.maintainAfter(Duration.ZERO)).isOne();
    mock.outage = null;
    shop.sendRefunds();
    shop.assertSettled(mock.held, 700);
  }

  @ParameterizedTest
  @CsvSource({"EUR,1000", "JPY,1000", "KWD,1000", "IDR,10", "CVE,10", "CLP,100000", "ISK,100000"})
  void amountsAreConvertedToAdyenMinorUnits(String currency, long value) throws IOException {
    mock.currency = currency;
    connect();
    assertThat(adyen.amount(Money.of(1_000)).getValue()).isEqualTo(value);
    mock.authorise(value);
    deliver();
    shop.refund(300);
    shop.sendRefunds();
    deliver();
    shop.assertSettled(mock.held * 1_000 / value, 700);
  }

  @Test
  void refundFailsIfAmountIsFractionOfRupiah() throws IOException {
    mock.currency = "IDR";
    connect();
    mock.authorise(10);
    deliver();
    shop.refund(250);
    assertThat(shop.maintainAfter(Duration.ZERO)).isOne();
    assertThat(mock.requests).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"bank transfer 1", "TRANSFER00000001"})
  void refundNeedsOperatorWhenPaymentIsFromAnotherProvider(String transfer) throws IOException {
    shop.receiveElsewhere(transfer);
    mock.authorise(400);
    deliver();
    shop.cancelAndAssertRefundNeedsOperator(transfer);
    assertThat(mock.held).isZero();
  }

  private void failRefund(int status, String code) throws IOException {
    pay();
    shop.refund(300);
    mock.refusal = MockProvider.Response.of(status, Map.of("status", status, "errorCode", code));
    assertThat(shop.maintainAfter(Duration.ZERO)).isOne();
    mock.refusal = null;
  }

  @ParameterizedTest
  @CsvSource({"403, 010", "422, 137"})
  void refusedRefundSucceedsOnRetry(int status, String code) throws IOException {
    failRefund(status, code);
    shop.sendRefunds();
    deliver();
    shop.assertSettled(mock.held, 700);
  }

  @ParameterizedTest
  @CsvSource({"409, 704", "422, 704", "401, 000", "403, ''", "500, 905"})
  void ambiguousErrorIsRetriedWithSameIdempotencyKey(int status, String code) throws IOException {
    failRefund(status, code);
    assertThat(shop.maintainAfter(Duration.ofMinutes(20))).isOne();
    assertThat(mock.keys()).isOne();
  }
}
