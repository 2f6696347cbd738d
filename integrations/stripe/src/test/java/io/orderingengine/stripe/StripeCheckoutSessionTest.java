package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.param.checkout.SessionCreateParams;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StripeCheckoutSessionTest extends StripeFixture {
  private static final String THANKS = "https://shop.example/thanks";

  @ParameterizedTest
  @ValueSource(
      strings = {
        SUCCEEDED,
        "checkout.session.completed",
        "checkout.session.async_payment_succeeded"
      })
  void paymentIsRecordedAndRefundedUsingPaymentIntentId(String type) throws Exception {
    String payment = account.complete(url(), "succeeded");
    deliver(type, payment);
    assertPaidWithoutRefund();
    assertThat(stripe.checkoutUrl(order, THANKS)).isEmpty();
    runMaintenanceAfter(Duration.ofSeconds(1));
    assertThat(engine.payments().openPayments(order)).isEmpty();
    engine.orders().cancel(order).orElseThrow();
    assertThat(shop.runMaintenance().sentRefunds()).isEqualTo(1);
    assertThat(account.all("refund", "payment_intent")).containsExactly(payment);
  }

  @Test
  void repeatedCallReturnsSameUrlUntilAmountChanges() throws Exception {
    String first = url();
    account.forgetKeys();
    assertThat(url()).isEqualTo(first);
    engine.orders().payFromBalance(order, Money.of(300)).orElseThrow();
    assertThat(account.get(account.complete(url(), "succeeded"), "amount")).isEqualTo(700L);
    assertThat(sessions()).containsExactly("complete", "expired");
  }

  @Test
  void customOptionsCannotOverrideLineItemsOrMetadata() throws Exception {
    var line = SessionCreateParams.LineItem.builder().setPrice("price_1").build();
    var intent = SessionCreateParams.PaymentIntentData.builder().putMetadata("own", "1").build();
    String url =
        stripe
            .checkoutUrl(order, THANKS, more -> more.addLineItem(line).setPaymentIntentData(intent))
            .orElseThrow();
    deliver(SUCCEEDED, account.complete(url, "succeeded"));
    assertPaidWithoutRefund();
    assertThat(account.all("checkout.session", "line_items[0][price]")).containsOnlyNulls();
    assertThat(account.all("checkout.session", "payment_intent_data[metadata][own]"))
        .containsExactly("1");
    assertThat(account.all("checkout.session", "success_url")).containsExactly(THANKS);
  }

  @Test
  void switchingBetweenIntentAndSessionCancelsPreviousPayment() throws Exception {
    for (int i = 0; i < 12; i++) {
      charge(0);
      assertThat(sessions()).doesNotContain("open");
      url();
      assertThat(intents()).containsOnly("canceled");
    }
    assertThat(sessions()).containsOnlyOnce("open");
  }

  @Test
  void expiredSessionIsReplaced() throws Exception {
    String first = url();
    account.set(engine.payments().openPayments(order).get(0), "status", "expired");
    assertThat(url()).isNotEqualTo(first);
  }

  @Test
  void sessionIsExpiredWhenOrderExpires() throws Exception {
    url();
    passDeadline();
    assertThat(sessions()).containsExactly("expired");
    assertThat(current().status()).isEqualTo(OrderStatus.CANCELLED);
  }

  @Test
  void orderIsPaidWhenCustomerPaysJustBeforeSessionExpires() throws Exception {
    String url = url();
    account.before("/expire", () -> account.complete(url, "succeeded"));
    passDeadline();
    assertPaidWithoutRefund();
  }

  @ParameterizedTest
  @ValueSource(strings = {"processing", "requires_action", "requires_capture"})
  void orderDoesNotExpireWhileDelayedPaymentIsInProgress(String status) throws Exception {
    String payment = account.complete(url(), status);
    deliver("checkout.session.completed", payment);
    for (int day = 0; day < 5; day++) {
      runMaintenanceAfter(Duration.ofDays(1));
    }
    assertThat(stripe.checkoutUrl(order, THANKS)).isEmpty();
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    account.advance(payment, "succeeded");
    passDeadline();
    assertPaidWithoutRefund();
  }

  @Test
  void newSessionIsCreatedAfterDelayedPaymentFails() throws Exception {
    account.complete(url(), PAYABLE);
    url();
    assertThat(sessions()).containsExactly("open", "complete");
  }

  @Test
  void authorizationHoldIsReleasedWhenOrderIsCancelled() throws Exception {
    account.complete(url(), "requires_capture");
    engine.orders().cancel(order).orElseThrow();
    runMaintenanceAfter(Duration.ofSeconds(1));
    assertThat(intents()).containsExactly("canceled");
  }

  private String url() throws Exception {
    return stripe.checkoutUrl(order, THANKS).orElseThrow();
  }

  private List<Object> sessions() {
    return account.all("checkout.session", "status");
  }
}
