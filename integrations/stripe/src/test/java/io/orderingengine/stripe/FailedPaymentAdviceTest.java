package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.param.checkout.SessionListParams;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderChanged;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.value.Money;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the advice of docs/integrations/providers.md and docs/integrations/stripe.md for a
 * payment that has failed.
 */
final class FailedPaymentAdviceTest extends StripeFixture {
  private final StripeClient client =
      StripeClient.builder().setApiKey(MockStripe.API_KEY).setApiBase(account.url()).build();
  private final Orders orders = engine.orders();
  private Payments payments = engine.payments();

  // tag::paymentFailed[]
  void paymentFailed(String paymentId) {
    Order order = payments.findByOpenedPayment(paymentId).orElse(null);
    if (order == null) {
      return;
    }
    if (order.status() == OrderStatus.PLACED // unpaid, even if accepted
        && payments.openPayments(order.id()).equals(List.of(paymentId))) {
      var outcome = orders.ifVersion(order.version()).cancel(order.id());
      if (outcome.rejection().orElse(null) instanceof OrderChanged) {
        throw new IllegalStateException("the provider must retry this webhook");
      }
    }
    payments.close(order.id(), paymentId).orElseThrow();
  }

  // end::paymentFailed[]

  // tag::intentCanceled[]
  void intentCanceled(PaymentIntent intent) throws StripeException {
    if (intent.getCancellationReason() == null) {
      return; // cancelled by the module, which may be about to replace it
    }
    var query = SessionListParams.builder().setPaymentIntent(intent.getId()).build();
    var sessions = client.v1().checkout().sessions().list(query).getData();
    if (sessions.isEmpty()) {
      paymentFailed(intent.getId());
    } else if (sessions.get(0).getStatus().equals("complete")) {
      paymentFailed(sessions.get(0).getId());
    }
  }

  // end::intentCanceled[]

  /** Delivers {@code payment_intent.canceled} twice. */
  private void canceled(String payment) throws StripeException {
    PaymentIntent intent = client.v1().paymentIntents().retrieve(payment);
    assertThat(intent.getStatus()).isEqualTo("canceled");
    intentCanceled(intent);
    intentCanceled(intent);
  }

  private String checkoutPage() throws StripeException {
    return stripe.checkoutUrl(order, "https://shop.example/thanks").orElseThrow();
  }

  private String cancelAtStripe(String payment) {
    account.advance(payment, "canceled");
    account.set(payment, "cancellation_reason", "automatic");
    return payment;
  }

  /** Runs an action once, after the snippet has read the open payments. */
  private void beforeCancel(Runnable action) {
    payments =
        (Payments)
            Proxy.newProxyInstance(
                Payments.class.getClassLoader(),
                new Class<?>[] {Payments.class},
                (proxy, method, arguments) -> {
                  Object result = method.invoke(engine.payments(), arguments);
                  if (method.getName().equals("openPayments")) {
                    payments = engine.payments();
                    action.run();
                  }
                  return result;
                });
  }

  private void assertEndsAs(OrderState state) {
    passDeadline();
    assertThat(current().state()).isEqualTo(state);
    assertThat(payments.openPayments(order)).isEmpty();
    assertThat(payments.pendingRefunds(order)).isEmpty();
  }

  private void assertShips() {
    assertPaidWithoutRefund();
    orders.ship(order).orElseThrow();
    assertEndsAs(OrderState.SHIPPED);
  }

  @Test
  void orderPaidWithPointsIsKept() throws Exception {
    String payment = charge(0);
    orders.pay(order).orElseThrow();
    shop.runMaintenance();
    canceled(payment);
    assertShips();
  }

  @Test
  void orderIsKeptWhileModuleReplacesItsPayment() throws Exception {
    String old = charge(0);
    orders.payFromBalance(order, Money.of(400)).orElseThrow();
    account.advance(old, "canceled"); // the webhook overtakes the response to the module
    canceled(old);
    deliver(SUCCEEDED, charge(600));
    canceled(old);
    assertShips();
  }

  @Test
  void orderIsKeptWhileModuleReplacesPageWithDeclinedCard() throws Exception {
    String payment = cancelAtStripe(account.complete(checkoutPage(), PAYABLE));
    account.set(payments.openPayments(order).get(0), "status", "expired");
    canceled(payment);
    deliver(SUCCEEDED, account.complete(checkoutPage(), "succeeded"));
    assertShips();
  }

  @Test
  void lateWebhookKeepsOrderWithAnotherPayment() throws Exception {
    String old = cancelAtStripe(charge(0));
    String next = charge(1_000);
    canceled(old);
    deliver(SUCCEEDED, next);
    assertShips();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lapsedHoldCancelsAcceptedOrder(boolean isCheckout) throws Exception {
    String payment = isCheckout ? account.complete(checkoutPage(), PAYABLE) : charge(0);
    account.advance(payment, "requires_capture");
    orders.acceptUnpaid(order).orElseThrow();
    canceled(cancelAtStripe(payment));
    assertEndsAs(OrderState.CANCELLED);
  }

  @Test
  void lapsedHoldLeavesShippedOrderUnpaid() throws Exception {
    String payment = charge(0);
    orders.acceptUnpaid(order).orElseThrow();
    orders.ship(order).orElseThrow();
    canceled(cancelAtStripe(payment));
    assertEndsAs(OrderState.SHIPPED_UNPAID);
    pay();
    assertEndsAs(OrderState.SHIPPED);
  }

  @Test
  void closedPaymentDoesNotCancelCashOnDelivery() throws Exception {
    String payment = cancelAtStripe(charge(0));
    payments.close(order, payment).orElseThrow();
    orders.acceptUnpaid(order).orElseThrow();
    canceled(payment);
    payments.record(order, PaymentEvent.received("cash", Money.of(1_000))).orElseThrow();
    assertShips();
  }

  @Test
  void onlyTheLastOfSeveralAttemptsCancels() {
    payments.open(order, "window-1").orElseThrow();
    payments.open(order, "window-2").orElseThrow();
    paymentFailed("unknown");
    paymentFailed("window-1");
    paymentFailed("window-1");
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    paymentFailed("window-2");
    assertEndsAs(OrderState.CANCELLED);
  }

  @Test
  void orderPaidJustBeforeTheCancellationIsKept() throws Exception {
    String payment = cancelAtStripe(charge(0));
    beforeCancel(() -> orders.pay(order).orElseThrow());
    assertThatThrownBy(() -> canceled(payment)).hasMessageContaining("must retry");
    canceled(payment);
    assertShips();
  }

  @Test
  void paymentOpenedJustBeforeTheCancellationIsRefunded() throws Exception {
    String old = cancelAtStripe(charge(0));
    beforeCancel(
        () -> {
          try {
            charge(1_000);
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        });
    canceled(old);
    shop.runMaintenance();
    assertEndsAs(OrderState.CANCELLED);
    assertThat(account.all("refund", "amount")).containsExactly(1_000L);
  }
}
