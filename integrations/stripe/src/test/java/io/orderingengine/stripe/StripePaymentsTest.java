package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.Stripe;
import com.stripe.exception.ApiException;
import com.stripe.exception.RateLimitException;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

final class StripePaymentsTest extends StripeFixture {
  @Test
  void paymentIntentIsReusedUntilAmountDueChanges() throws Exception {
    assertThat(charge(0)).isEqualTo(charge(0));
    engine.orders().payFromBalance(order, Money.of(300)).orElseThrow();
    var intent =
        stripe.createPaymentIntent(
            order, more -> more.setReceiptEmail("ada@example.org").setAmount(1L));
    assertThat(intent.orElseThrow().getReceiptEmail()).isEqualTo("ada@example.org");
    assertThat(account.all("payment_intent", "amount")).containsExactly(700L, 1_000L);
    assertThat(account.all("payment_intent", "status"))
        .containsExactly("requires_payment_method", "canceled");
  }

  @Test
  void newPaymentIntentIsCreatedAfterChargeback() throws Exception {
    String payment = pay();
    assertThat(stripe.createPaymentIntent(order)).isEmpty();
    dispute(payment, "lost", List.of(balanceTransaction(-1_000, "usd")));
    deliver("charge.dispute.closed", payment);
    assertThat(charge(0)).isNotEqualTo(payment);
  }

  @Test
  void cancelledOrUnknownOrderGetsNoPaymentIntent() throws Exception {
    engine.orders().cancel(order, "cancel").orElseThrow();
    assertThat(stripe.createPaymentIntent(order)).isEmpty();
    assertThatThrownBy(() -> stripe.createPaymentIntent(OrderId.of(999)))
        .hasMessage("there is no order 999");
    assertThat(account.requests()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {500, 502})
  void paymentIntentIsCreatedDespiteServerError(int status) throws Exception {
    account.failNext("POST", status);
    assertThat(charge(0)).isEqualTo(charge(0));
  }

  @Test
  void failedConfirmationOfPaymentIntentIsNotRetried() {
    account.failNext("/confirm", 500);
    assertThatThrownBy(() -> stripe.createPaymentIntent(order, more -> more.setConfirm(true)))
        .isInstanceOf(ApiException.class);
    assertThat(account.all("payment_intent", "status")).containsExactly("requires_payment_method");
  }

  @Test
  @Tag("everything")
  void createPaymentIntentThrowsWhenRateLimited() throws Exception {
    account.limitTo(0);
    assertThatThrownBy(() -> charge(0)).isInstanceOf(RateLimitException.class);
    account.limitTo(Integer.MAX_VALUE);
    assertThat(stripe.createPaymentIntent(order)).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "USD, 1000",
    "JPY, 1000",
    "HUF, 1000",
    "KWD, 1000",
    "ISK, 100000",
    "UGX, 100000",
    "MGA, 10"
  })
  void amountsAreConvertedToStripeUnits(String code, long atStripe) throws Exception {
    stripe = settings().currency(Currency.getInstance(code)).build(engine);
    String payment = charge(atStripe);
    deliver(SUCCEEDED, payment);
    assertThat(due()).isZero();
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
    String refund = stripe.refund(request(payment));
    assertThat(account.all("payment_intent", "amount")).containsExactly(atStripe);
    assertThat(account.all("refund", "amount")).containsExactly(atStripe / 2);
    assertThat(stripe.events(payment).orElseThrow())
        .contains(PaymentEvent.refunded(payment, refund, Money.of(500)).withRefundKey("key"));
  }

  @Test
  void fractionalMalagasyAriaryAmountIsRejected() {
    stripe = settings().currency(Currency.getInstance("MGA")).build(engine);
    OrderId odd = place(shop, 1_050);
    assertThatThrownBy(() -> stripe.createPaymentIntent(odd)).hasMessageContaining("whole ariary");
  }

  @Test
  void sameRefundKeyCreatesSeparateRefundsForDifferentPayments() throws Exception {
    String first = account.add("pi", Map.of());
    String second = account.add("pi", Map.of());
    assertThat(stripe.refund(request(first)))
        .isEqualTo(stripe.refund(request(first)))
        .isNotEqualTo(stripe.refund(request(second)));
  }

  @Test
  void refundWithLostResponseIsSentOnce() throws Exception {
    pay();
    engine.orders().cancel(order, "cancel").orElseThrow();
    account.loseRefundResponses();
    assertThat(engine.maintenance().runOnce().failures()).hasSize(1);
    shop.clock().advance(Duration.ofDays(2));
    assertThat(shop.runMaintenance().sentRefunds()).isZero();
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
    assertThat(account.all("refund", "amount")).containsExactly(1_000L);
  }

  @ParameterizedTest
  @CsvSource({"POST, 429", "POST, 503", "GET, 429", "GET, 500"})
  void refundIsRetriedAfterStripeFailure(String method, int status) throws Exception {
    pay();
    engine.orders().cancel(order, "cancel").orElseThrow();
    account.failNext(method, status);
    assertThat(engine.maintenance().runOnce().failures()).hasSize(1);
    shop.clock().advance(Duration.ofMinutes(6));
    assertThat(shop.runMaintenance().sentRefunds()).isEqualTo(1);
    assertThat(account.all("refund", "amount")).containsExactly(1_000L);
  }

  @Test
  void refundThatKeepsFailingNeedsOperator() throws Exception {
    pay();
    engine.orders().cancel(order, "cancel").orElseThrow();
    account.createRefundsAs("failed");
    for (int day = 0; day < 30; day++) {
      assertThat(engine.maintenance().runOnce().sentRefunds()).isZero();
      shop.clock().advance(Duration.ofDays(1));
    }
    assertThat(engine.payments().pendingRefunds(order))
        .extracting(PendingRefund::status)
        .containsExactly(PendingRefund.Status.NEEDS_OPERATOR);
    assertThat(account.all("refund", "amount")).hasSizeBetween(1, 10);
  }

  @Test
  void paymentOfOtherProviderIsNotSentToStripe() throws Exception {
    assertThat(stripe.events("bank-1")).isEmpty();
    assertThatThrownBy(() -> stripe.refund(request("bank-1"))).hasMessageContaining("bank-1");
    assertThat(account.requests()).isZero();
  }

  @Test
  void malformedSecretIsRejectedAndOmittedFromErrorMessage() {
    assertThatThrownBy(() -> settings().apiKey("pk_live_hidden").build(engine))
        .hasMessageContaining("API key")
        .hasMessageNotContaining("hidden");
    assertThatThrownBy(() -> settings().webhookSecret("sk_live_hidden").build(engine))
        .hasMessageContaining("webhook secret")
        .hasMessageNotContaining("hidden");
  }

  @ParameterizedTest
  @CsvSource({"api-key,", "webhook-secret,", "currency,", "currency, dollar"})
  void startupErrorIncludesNameOfMissingProperty(String name, String value) {
    String prefix = "ordering-engine.stripe.";
    Map<String, Object> properties = new HashMap<>();
    properties.put(prefix + "api-base", account.url());
    properties.put(prefix + "api-key", MockStripe.API_KEY);
    properties.put(prefix + "webhook-secret", MockStripe.SECRET);
    properties.put(prefix + "currency", "usd");
    properties.put(prefix + name, value);
    try (var context = context(properties)) {
      assertThatThrownBy(context::refresh)
          .rootCause()
          .hasMessageStartingWith("set " + prefix + name + " to ");
    }
  }

  @Test
  void disabledModuleNeedsNoProperties() {
    try (var context = context(Map.of("ordering-engine.stripe.enabled", "false"))) {
      context.refresh();
      assertThat(context.getBeanNamesForType(StripePayments.class)).isEmpty();
    }
  }

  @Test
  void beanIsCreatedAtStartupDespiteLazyInitialization() {
    try (var context = context(Map.of())) {
      context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
      assertThatThrownBy(context::refresh).rootCause().hasMessageContaining("api-key");
    }
  }

  @Test
  void moduleIsBuiltForAMockedEngine() {
    Class<?>[] types = {OrderingEngine.class};
    var mock =
        (OrderingEngine)
            Proxy.newProxyInstance(
                types[0].getClassLoader(), types, (self, method, arguments) -> null);
    assertThat(settings().build(mock).keyLifetime()).isPositive();
  }

  /** The build runs these tests with two versions. Reflection avoids the inlined constant. */
  @Test
  void testsRunWithTheIntendedSdk() throws ReflectiveOperationException {
    assertThat(Stripe.class.getField("VERSION").get(null))
        .isEqualTo(System.getProperty("tests.stripe", Stripe.VERSION));
  }

  private AnnotationConfigApplicationContext context(Map<String, Object> properties) {
    var context = new AnnotationConfigApplicationContext();
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("test", properties));
    context.getBeanFactory().registerSingleton("engine", engine);
    context.register(StripeAutoConfiguration.class);
    return context;
  }

  private RefundRequest request(String payment) {
    return new RefundRequest(order, payment, Money.of(500), RepaymentReason.CANCELLATION, "key");
  }
}
