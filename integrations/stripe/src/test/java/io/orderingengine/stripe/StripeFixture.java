package io.orderingengine.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.testing.TestShop;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;

/**
 * The base class of the Stripe tests, with a mock Stripe account and a US dollar shop that has one
 * unpaid order of 1,000.
 */
abstract class StripeFixture {
  static final String SUCCEEDED = "payment_intent.succeeded";
  static final String PAYABLE = "requires_payment_method";

  final MockStripe account = new MockStripe();
  final TestShop shop = TestShop.open();
  final OrderingEngine engine = shop.engine();
  final OrderId order = place(shop, 1_000);
  StripePayments stripe = connect(engine, MockStripe.API_KEY, MockStripe.SECRET, account.url());

  private static StripePayments connect(
      OrderingEngine engine, String apiKey, String webhookSecret, String url) {
    // tag::plainStripe[]
    StripePayments stripe =
        StripePayments.builder()
            .apiKey(apiKey)
            .webhookSecret(webhookSecret)
            .currency(Currency.getInstance("USD"))
            .apiBase(url) // only for a mock
            .build(engine);
    // end::plainStripe[]
    return stripe;
  }

  @AfterEach
  final void close() {
    shop.close();
    account.close();
  }

  final StripePayments.Builder settings() {
    return StripePayments.builder()
        .apiBase(account.url())
        .apiKey(MockStripe.API_KEY)
        .webhookSecret(MockStripe.SECRET)
        .currency(Currency.getInstance("USD"));
  }

  static OrderId place(TestShop shop, long price) {
    Checkout cart =
        Checkout.by(shop.user("Ada", 5_000).id()).item(shop.product("Mug", price, 1).id(), 1);
    return shop.engine().orders().place(cart, UUID.randomUUID().toString()).orElseThrow().id();
  }

  /**
   * Returns the id of the order's PaymentIntent, and creates the intent if necessary. If {@code
   * amount} is positive, also marks the intent as paid with that amount. Sends no webhook.
   */
  final String charge(long amount) throws Exception {
    String payment = stripe.createPaymentIntent(order).orElseThrow().getId();
    if (amount > 0) {
      account.set(payment, "status", "succeeded");
      account.set(payment, "amount_received", amount);
    }
    return payment;
  }

  final String pay() throws Exception {
    String payment = charge(1_000);
    deliver(SUCCEEDED, payment);
    return payment;
  }

  final String refund(String payment, long amount, String status) {
    return account.add("re", Map.of("payment_intent", payment, "amount", amount, "status", status));
  }

  final String dispute(String payment, String status, List<?> transactions) {
    return account.add(
        "dp",
        Map.of(
            "payment_intent",
            payment,
            "amount",
            1_000,
            "status",
            status,
            "balance_transactions",
            transactions));
  }

  static Map<String, Object> balanceTransaction(long amount, String currency) {
    return Map.of("id", "txn_" + amount, "amount", amount, "currency", currency, "fee", 1_500);
  }

  final void deliver(String type, String payment) throws IOException {
    assertThat(send(MockStripe.event(type, payment))).as(type).isEqualTo(200);
  }

  final int send(String body) throws IOException {
    return send(body, MockStripe.sign(body, MockStripe.SECRET, Instant.now()));
  }

  final int send(String body, String signature) throws IOException {
    return stripe.handleWebhook(new ByteArrayInputStream(body.getBytes(UTF_8)), signature);
  }

  final Order current() {
    return engine.orders().find(order).orElseThrow();
  }

  /** Returns the statuses of the account's PaymentIntents, newest first. */
  final List<Object> intents() {
    return account.all("payment_intent", "status");
  }

  final void passDeadline() {
    runMaintenanceAfter(Duration.ofMinutes(61));
  }

  final void runMaintenanceAfter(Duration time) {
    shop.clock().advance(time);
    assertThat(engine.maintenance().runOnce().failures()).isEmpty();
  }

  final void assertPaidWithoutRefund() {
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
    assertThat(account.all("refund", "id")).isEmpty();
  }

  final long due() {
    return current().toPay().amount();
  }
}
