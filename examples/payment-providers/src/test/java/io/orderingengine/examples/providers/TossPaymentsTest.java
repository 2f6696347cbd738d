package io.orderingengine.examples.providers;

import static io.orderingengine.examples.providers.MockToss.PAYMENT;
import static io.orderingengine.examples.providers.MockToss.SECRET;
import static io.orderingengine.examples.providers.ProviderTestFixture.body;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.examples.providers.TossPayments.RefundAccount;
import io.orderingengine.examples.providers.TossPayments.TossException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TossPaymentsTest {
  private final ProviderTestFixture shop = new ProviderTestFixture(TossPayments.class);
  private final MockToss mock = new MockToss();
  private RefundAccount account;
  private TossPayments toss;

  @BeforeEach
  void openPaymentWindow() {
    connect();
    mock.orderId = toss.newOrderId(shop.id);
  }

  private void connect() {
    toss = create(false);
    shop.refundWith(toss);
  }

  private TossPayments create(boolean isLive) {
    return new TossPayments(
        shop.engine, mock.uri(), SECRET, isLive, "mugs", order -> Optional.ofNullable(account));
  }

  @AfterEach
  void close() {
    shop.close();
    mock.close();
  }

  private Order confirm() throws IOException {
    return toss.confirm(PAYMENT, mock.orderId, mock.total);
  }

  private void deliver(String... webhooks) throws IOException {
    for (String webhook : webhooks) {
      assertThat(toss.webhook(body(webhook))).isEqualTo(200);
    }
  }

  private void issueVirtualAccount() throws IOException {
    mock.isVirtualAccount = true;
    assertThat(confirm().state()).isEqualTo(OrderState.AWAITING_PAYMENT);
  }

  private void deposit() throws IOException {
    mock.deposit();
    deliver(mock.depositCallback());
    assertThat(shop.order().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void storeCreditAndExchangeAreNotRefunded() throws IOException {
    confirm();
    shop.exchangeAndCredit(300);
    shop.sendRefunds();
    deliver(mock.statusChanged());
    shop.assertSettled(mock.held, 1_000);
    shop.cancel();
    shop.sendRefunds();
    deliver(mock.statusChanged());
    shop.assertSettled(mock.held, 300);
  }

  @Test
  void paymentIsRecordedOnceWhenConfirmedRepeatedly() throws IOException {
    assertThat(confirm().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(confirm().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    deliver(mock.statusChanged(), mock.statusChanged());
    assertThat(mock.requests).containsOnlyOnce("POST confirm");
    shop.assertSettled(mock.held, 1_000);
  }

  @Test
  void orderIdsAreUniqueAndValid() {
    assertThat(toss.newOrderId(shop.id)).matches("[\\w-]{6,64}").isNotEqualTo(mock.orderId);
  }

  @Test
  void confirmationWithWrongAmountIsRejected() {
    mock.total = 10;
    assertThatIllegalArgumentException().isThrownBy(this::confirm);
    assertThat(mock.requests).isEmpty();
  }

  @Test
  void expiredOrderIsNotConfirmed() {
    assertThat(shop.maintainAfter(Duration.ofHours(1))).isZero();
    assertThatIllegalArgumentException().isThrownBy(this::confirm);
    assertThat(mock.requests).isEmpty();
  }

  @Test
  void orderStaysUnpaidWhenCardIsDeclined() throws IOException {
    mock.declines = true;
    assertThatThrownBy(this::confirm)
        .isInstanceOfSatisfying(
            TossException.class, e -> assertThat(e.code()).isEqualTo("REJECT_CARD_PAYMENT"));
    deliver(mock.statusChanged());
    assertThat(shop.order().state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    shop.assertSettled(mock.held, 0);
  }

  @ParameterizedTest
  @CsvSource({"409, IDEMPOTENT_REQUEST_PROCESSING", "504, ''", "400, PROVIDER_ERROR", "200, ''"})
  void completedPaymentIsRecordedDespiteAnErrorResponse(int status, String code)
      throws IOException {
    mock.confirmationError =
        code.isEmpty() ? new MockProvider.Response(status, "<html>") : MockToss.error(status, code);
    assertThat(confirm().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    shop.assertSettled(mock.held, 1_000);
  }

  @ParameterizedTest
  @CsvSource({
    "409, IDEMPOTENT_REQUEST_PROCESSING",
    "400, ALREADY_PROCESSED_PAYMENT",
    "500, REJECT_CARD_PAYMENT"
  })
  void paymentInProgressIsReportedAsUnknownOutcome(int status, String code) throws IOException {
    mock.refusal = MockToss.error(status, code);
    assertThatIOException().isThrownBy(this::confirm).isNotInstanceOf(TossException.class);
    mock.deposit();
    assertThat(confirm().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @ParameterizedTest
  @CsvSource({"500, COMMON_ERROR", "403, FORBIDDEN_CONSECUTIVE_REQUEST", "404, NOT_FOUND_PAYMENT"})
  void failedLookupIsReportedAsUnknownOutcome(int status, String code) throws IOException {
    mock.fetchError = MockToss.error(status, code);
    assertThatIOException().isThrownBy(this::confirm).isNotInstanceOf(TossException.class);
    mock.fetchError = null;
    confirm();
    shop.assertSettled(mock.held, 1_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ABORTED", "EXPIRED"})
  void abortedOrExpiredPaymentIsReportedAsDeclined(String status) {
    mock.status = status;
    assertThatThrownBy(this::confirm).isInstanceOf(TossException.class);
    shop.assertSettled(mock.held, 0);
  }

  @Test
  void declinedCardIsReportedEvenIfPaymentLookupFails() {
    mock.declines = true;
    mock.fetchError = MockToss.error(500, "COMMON_ERROR");
    assertThatThrownBy(this::confirm)
        .isInstanceOf(TossException.class)
        .hasMessageContaining("REJECT_CARD_PAYMENT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"webhook", "repeat", "repeat without key"})
  void paymentIsRecordedAfterLostResponseAndRestart(String recovery) throws IOException {
    mock.losesResponses = true;
    assertThatIOException().isThrownBy(this::confirm);
    mock.losesResponses = false;
    shop.restart();
    connect();
    if (recovery.endsWith("without key")) {
      mock.forgetKeys();
    }
    if (recovery.equals("webhook")) {
      deliver(mock.statusChanged());
    } else {
      confirm();
    }
    shop.assertSettled(mock.held, 1_000);
  }

  @Test
  void paymentIsNotRecordedWhenWebhookIsForged() throws IOException {
    issueVirtualAccount();
    String forged = mock.statusChanged().replace("WAITING_FOR_DEPOSIT", "DONE");
    deliver(forged, forged.replace(PAYMENT, "unknown"));
    deliver(mock.depositCallback().replace("WAITING_FOR_DEPOSIT", "DONE"));
    shop.assertSettled(mock.held, 0);
  }

  @Test
  void paymentCannotBeClaimedForAnotherOrder() throws IOException {
    String ours = mock.orderId;
    for (String other :
        List.of(toss.newOrderId(ProviderTestFixture.place(shop.engine)), "cups-1-0123456789ab")) {
      mock.orderId = other;
      mock.deposit();
      deliver(mock.statusChanged().replace(other, ours));
    }
    assertThat(shop.ledger()).isEmpty();
  }

  @Test
  void tossIsNotCalledWhenOrderIdOrPaymentKeyIsInvalid() throws IOException {
    mock.deposit();
    String webhook = mock.statusChanged();
    deliver(webhook.replace("mugs", "cups"), webhook.replace(PAYMENT, "../x"), "{}");
    deliver(webhook.replace(mock.orderId, toss.newOrderId(OrderId.of(987_654_321))));
    assertThatIllegalArgumentException().isThrownBy(() -> toss.confirm("..", mock.orderId, 1_000));
    assertThat(mock.requests).isEmpty();
  }

  @Test
  void paymentInWrongCurrencyIsLoggedButNotRecorded() throws IOException {
    mock.currency = "USD";
    mock.deposit();
    deliver(mock.statusChanged());
    assertThat(shop.ledger()).isEmpty();
    assertThat(shop.errors).singleElement().asString().contains(mock.orderId, "USD");
  }

  @Test
  void liveModeRejectsTestApiKey() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> create(true))
        .withMessageContaining("live_");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "[]", "null", "{\"data\":7}"})
  void malformedBodyIsRefused(String text) throws IOException {
    assertThat(toss.webhook(body(text))).isEqualTo(400);
  }

  @Test
  void oversizedBodyIsRefused() throws IOException {
    assertThat(toss.webhook(ProviderTestFixture.endlessBody())).isEqualTo(413);
  }

  @ParameterizedTest
  @CsvSource({"401,{}", "404,<html>", "429,{}", "500,{}", "200,<html>"})
  void webhookFailsWhileTossApiIsUnavailable(int status, String text) throws IOException {
    mock.deposit();
    mock.outage = new MockProvider.Response(status, text);
    assertThatIOException().isThrownBy(() -> deliver(mock.statusChanged()));
    mock.outage = null;
    deliver(mock.statusChanged());
    shop.assertSettled(mock.held, 1_000);
  }

  @Test
  void orderStaysUnpaidWhenVirtualAccountIsCancelled() throws IOException {
    issueVirtualAccount();
    mock.cancel(1_000, "changed my mind");
    deliver(mock.statusChanged(), mock.depositCallback());
    assertThat(shop.order().state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    assertThat(shop.ledger()).isEmpty();
  }

  @Test
  void depositCanBeReversedRepeatedly() throws IOException {
    issueVirtualAccount();
    for (int round = 0; round < 3; round++) {
      deposit();
      shop.assertSettled(mock.held, 1_000);
      String stale = mock.statusChanged();
      mock.takeDepositBack();
      shop.restart();
      connect();
      deliver(mock.depositCallback(), mock.statusChanged(), stale);
      shop.assertSettled(mock.held, 0);
      assertThat(shop.order().state()).isNotEqualTo(OrderState.AWAITING_SHIPMENT);
    }
    mock.cancel(1_000, "no deposit");
    deliver(mock.statusChanged());
    shop.assertSettled(mock.held, 0);
    assertThat(shop.order().toPay()).isEqualTo(Money.of(1_000));
  }

  @Test
  void depositReversalDuringLookupIsDetected() throws IOException {
    issueVirtualAccount();
    mock.deposit();
    mock.afterFetch = mock::takeDepositBack;
    deliver(mock.depositCallback());
    shop.assertSettled(mock.held, 0);
  }

  @Test
  void reversedDepositIsNotRefunded() throws IOException {
    issueVirtualAccount();
    deposit();
    shop.cancel();
    mock.takeDepositBack();
    shop.sendRefunds();
    assertThat(mock.requests).doesNotContain("POST cancel");
    shop.assertSettled(mock.held, 0);
  }

  @Test
  void dashboardRefundsAreRecordedDespiteOutOfOrderWebhooks() throws IOException {
    mock.deposit();
    String paid = mock.statusChanged();
    mock.cancel(400, "goodwill");
    deliver(mock.statusChanged(), paid);
    shop.assertSettled(mock.held, 600);
    assertThat(shop.order().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    mock.cancel(600, "Refund of the rest");
    deliver(mock.statusChanged(), paid);
    shop.assertSettled(mock.held, 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void refundIsMadeOnceDespiteLostResponseAndRestart(boolean isWebhookFirst) throws IOException {
    confirm();
    shop.refund(300);
    mock.losesResponses = true;
    assertThat(shop.maintainAfter(Duration.ZERO)).isOne();
    mock.losesResponses = false;
    mock.forgetKeys();
    shop.restart();
    connect();
    if (isWebhookFirst) {
      deliver(mock.statusChanged());
    }
    shop.sendRefunds();
    shop.assertSettled(mock.held, 700);
    shop.cancel();
    shop.sendRefunds();
    deliver(mock.statusChanged());
    shop.assertSettled(mock.held, 0);
  }

  @Test
  void refundIsSentAgainAfterTossAbortsIt() throws IOException {
    confirm();
    shop.refund(300);
    shop.sendRefunds();
    mock.abortLastCancel();
    deliver(mock.statusChanged());
    assertThat(shop.held()).isEqualTo(mock.held).isEqualTo(1_000);
    shop.sendRefunds();
    deliver(mock.statusChanged());
    shop.assertSettled(mock.held, 700);
  }

  @Test
  void lateDepositIsRefundedToCustomersAccount() throws IOException {
    issueVirtualAccount();
    assertThat(shop.maintainAfter(Duration.ofHours(1))).isZero();
    mock.deposit();
    deliver(mock.depositCallback());
    assertThat(shop.maintainAfter(Duration.ZERO)).isOne();
    assertThat(shop.pending().get(0).lastError()).contains("refund account is missing");
    account = new RefundAccount("88", "1234567", "김토스");
    shop.sendRefunds();
    assertThat(mock.refundAccount.get("holderName").getAsString()).isEqualTo("김토스");
    shop.assertSettled(mock.held, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"bank transfer 1", "transfer-1"})
  void refundNeedsOperatorWhenPaymentIsFromAnotherProvider(String transfer) throws IOException {
    shop.receiveElsewhere(transfer);
    mock.total = 400;
    confirm();
    shop.cancelAndAssertRefundNeedsOperator(transfer);
    assertThat(mock.held).isZero();
  }

  private void failRefund(int status, String code) throws IOException {
    confirm();
    mock.forgetKeys();
    shop.refund(300);
    mock.refusal = MockToss.error(status, code);
    assertThat(shop.maintainAfter(Duration.ZERO)).isOne();
    mock.refusal = null;
  }

  @ParameterizedTest
  @CsvSource({"400, INVALID_REFUND_ACCOUNT_INFO", "403, NOT_AVAILABLE_BANK"})
  void refusedRefundSucceedsOnRetry(int status, String code) throws IOException {
    failRefund(status, code);
    shop.sendRefunds();
    shop.assertSettled(mock.held, 700);
  }

  @ParameterizedTest
  @CsvSource({
    "400, ALREADY_CANCELED_PAYMENT",
    "400, PROVIDER_ERROR",
    "403, NOT_CANCELABLE_AMOUNT",
    "409, IDEMPOTENT_REQUEST_PROCESSING",
    "500, FAILED_REFUND_PROCESS"
  })
  void ambiguousErrorIsRetriedWithSameIdempotencyKey(int status, String code) throws IOException {
    failRefund(status, code);
    assertThat(shop.maintainAfter(Duration.ofMinutes(20))).isOne();
    assertThat(mock.keys()).isOne();
  }
}
