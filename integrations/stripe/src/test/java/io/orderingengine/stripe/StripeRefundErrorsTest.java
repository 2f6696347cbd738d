package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.exception.InvalidRequestException;
import io.orderingengine.MaintenanceReport;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StripeRefundErrorsTest extends StripeFixture {
  private static final String INVALID = "invalid_request_error";

  private void cancel() {
    engine.orders().cancel(order, "cancel").orElseThrow();
  }

  private MaintenanceReport maintainAfter(Duration time) {
    shop.clock().advance(time);
    return engine.maintenance().runOnce();
  }

  @ParameterizedTest
  @ValueSource(strings = {"bank-1", "pi_of_another_account"})
  void onlyStripePaymentIsRefundedAutomaticallyWhenOrderIsCancelled(String foreign)
      throws Exception {
    OrderId mixed = place(shop, 2_000);
    engine.payments().record(mixed, PaymentEvent.received(foreign, Money.of(1_200))).orElseThrow();
    String card = stripe.createPaymentIntent(mixed).orElseThrow().getId();
    account.set(card, "amount_received", 800);
    deliver(SUCCEEDED, card);
    engine.orders().cancel(mixed, "cancel").orElseThrow();
    var unused = maintainAfter(Duration.ZERO);
    unused = maintainAfter(Duration.ZERO);

    assertThat(account.all("refund", "amount")).containsExactly(800L);
    assertThat(engine.payments().pendingRefunds(mixed))
        .singleElement()
        .satisfies(
            refund -> {
              assertThat(refund.amount()).isEqualTo(Money.of(1_200));
              assertThat(refund.status()).isEqualTo(PendingRefund.Status.NEEDS_OPERATOR);
            });
  }

  @ParameterizedTest
  @CsvSource({"400, invalid_request_error, charge_disputed", "402, card_error, card_declined"})
  void refusedRefundSucceedsOnRetry(int status, String type, String code) throws Exception {
    pay();
    cancel();
    account.refuseRefunds(status, type, code, "");
    assertThat(maintainAfter(Duration.ZERO).failures()).hasSize(1);
    assertThat(engine.payments().pendingRefunds(order).get(0).lastError()).contains(code);
    account.acceptRefunds();

    assertThat(maintainAfter(Duration.ofMinutes(6)).sentRefunds()).isOne();
    assertThat(account.all("refund", "amount")).containsExactly(1_000L);
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
  }

  @Test
  void refundIsRetriedWhenStripeReturnsFailedStatus() throws Exception {
    pay();
    cancel();
    account.createRefundsAs("failed");
    assertThat(maintainAfter(Duration.ZERO).failures()).hasSize(1);
    account.acceptRefunds();
    for (int hour = 0; hour < 3; hour++) {
      assertThat(maintainAfter(Duration.ofHours(1)).failures()).isEmpty();
    }
    assertThat(account.all("refund", "status")).containsExactly("pending", "failed");
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "400, invalid_request_error, charge_already_refunded, ''",
    "400, invalid_request_error, amount_too_large, amount",
    "400, idempotency_error, '', ''",
    "401, invalid_request_error, api_key_expired, ''",
    "409, invalid_request_error, idempotency_key_in_use, ''",
    "429, invalid_request_error, lock_timeout, ''",
    "500, api_error, '', ''"
  })
  void ambiguousErrorIsRetriedWithSameIdempotencyKey(
      int status, String type, String code, String param) throws Exception {
    pay();
    cancel();
    account.refuseRefunds(status, type, code, param);
    assertThat(maintainAfter(Duration.ZERO).failures()).hasSize(1);
    assertThat(maintainAfter(Duration.ofMinutes(6)).failures()).hasSize(1);
    assertThat(account.refundKeys()).hasSize(1);
  }

  @Test
  void directCallsThrowUntranslatedStripeException() throws Exception {
    var request = new RefundRequest(order, pay(), Money.of(500), RepaymentReason.REFUND, "key");
    account.refuseRefunds(400, INVALID, "charge_disputed", "");
    assertThatThrownBy(() -> stripe.refund(request)).isInstanceOf(InvalidRequestException.class);
    assertThatThrownBy(() -> stripe.events("pi_missing"))
        .isInstanceOf(InvalidRequestException.class);
  }
}
