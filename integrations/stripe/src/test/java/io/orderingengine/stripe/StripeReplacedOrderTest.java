package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.AlreadyReplaced;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NotReplaceable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Replaces an order for the last mug while its Checkout Session is open. */
final class StripeReplacedOrderTest extends StripeFixture {
  private static final String COMPLETED = "checkout.session.completed";

  @Test
  void oldSessionIsClosedAndNewOrderIsPaid() throws Exception {
    url(order);
    OrderId next = replace("back").orElseThrow().id();
    String url = url(next);
    runMaintenance();
    assertThat(sessions()).containsExactly("open", "expired");
    assertThat(engine.payments().openPayments(order)).isEmpty();

    deliver(COMPLETED, account.complete(url, "succeeded"));
    runMaintenance();
    assertThat(states()).containsExactly(OrderState.CANCELLED, OrderState.AWAITING_SHIPMENT);
    assertThat(account.all("refund", "id")).isEmpty();
  }

  @Test
  void webhookBeforeReplacementKeepsPaidOrder() throws Exception {
    deliver(COMPLETED, account.complete(url(order), "succeeded"));
    assertThat(replace("back").rejection())
        .contains(new NotReplaceable(order, OrderState.AWAITING_SHIPMENT));
    runMaintenance();
    assertPaidWithoutRefund();
    assertThat(states()).hasSize(1);
  }

  @Test
  void webhooksAfterReplacementAreRefundedOnce() throws Exception {
    String payment = account.complete(url(order), "succeeded");
    replace("back").orElseThrow();
    deliver(COMPLETED, payment);
    deliver(SUCCEEDED, payment);
    assertRefundedOnce(payment);
  }

  @Test
  void replacementDuringWebhookIsRefundedOnce() throws Exception {
    String payment = account.complete(url(order), "succeeded");
    account.before(payment, () -> replace("back").orElseThrow());
    deliver(SUCCEEDED, payment);
    assertRefundedOnce(payment);
  }

  @Test
  void paymentJustBeforeSessionClosesIsRefundedOnceWithoutWebhook() throws Exception {
    String url = url(order);
    replace("back").orElseThrow();
    account.before("/expire", () -> account.complete(url, "succeeded"));
    runMaintenance();
    assertRefundedOnce((String) account.all("payment_intent", "id").get(0));
  }

  @Test
  void replacementDuringExpiryKeepsMugForNewOrder() throws Exception {
    url(order);
    account.before("/expire", () -> replace("back").orElseThrow());
    passDeadline();
    assertThat(sessions()).containsExactly("expired");
    assertThat(states()).containsExactly(OrderState.CANCELLED, OrderState.AWAITING_PAYMENT);
  }

  @Test
  void cartIsPlacedAfterExpiry() throws Exception {
    url(order);
    passDeadline();
    url(replace("back").orElseThrow().id());
    assertThat(sessions()).containsExactly("open", "expired");
    assertThat(states()).containsExactly(OrderState.EXPIRED, OrderState.AWAITING_PAYMENT);
  }

  @Test
  void secondTabNeitherReplacesNorPaysOldOrder() throws Exception {
    OrderId next = replace("first tab").orElseThrow().id();
    assertThat(replace("second tab").rejection()).contains(new AlreadyReplaced(order, next));
    assertThat(stripe.checkoutUrl(order, "https://shop.example/thanks")).isEmpty();
    assertThat(sessions()).isEmpty();
    assertThat(states()).containsExactly(OrderState.CANCELLED, OrderState.AWAITING_PAYMENT);
  }

  @Test
  void sessionThatSecondTabCreatesDuringReplacementIsNotHandedOut() throws Exception {
    account.before("/checkout/sessions", () -> replace("first tab").orElseThrow());
    assertThat(stripe.checkoutUrl(order, "https://shop.example/thanks")).isEmpty();
    runMaintenance();
    assertThat(sessions()).containsExactly("expired");
    assertThat(states()).containsExactly(OrderState.CANCELLED, OrderState.AWAITING_PAYMENT);
  }

  private Outcome<Order> replace(String key) {
    Order old = current();
    Checkout cart = Checkout.by(old.userId()).item(old.items().get(0).optionId(), 1);
    return engine.orders().place(cart.replacing(order), key);
  }

  /** Also repeats the webhook after the refund. */
  private void assertRefundedOnce(String payment) throws Exception {
    runMaintenance();
    assertThat(account.all("refund", "payment_intent")).containsExactly(payment);
    deliver(SUCCEEDED, payment);
    runMaintenance();
    assertThat(account.all("refund", "amount")).containsExactly(1_000L);
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
    assertThat(states()).containsExactly(OrderState.CANCELLED, OrderState.AWAITING_PAYMENT);
  }

  private void runMaintenance() {
    runMaintenanceAfter(Duration.ofSeconds(1));
    assertThat(engine.audit().drifts()).isEmpty();
  }

  private List<OrderState> states() {
    return engine
        .orders()
        .page(OrderQuery.all(), PageRequest.oldestFirst(9))
        .map(Order::state)
        .items();
  }

  private String url(OrderId id) throws Exception {
    return stripe.checkoutUrl(id, "https://shop.example/thanks").orElseThrow();
  }

  private List<Object> sessions() {
    return account.all("checkout.session", "status");
  }
}
