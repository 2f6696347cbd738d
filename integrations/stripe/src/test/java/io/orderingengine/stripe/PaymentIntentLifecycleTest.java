package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.exception.CardException;
import com.stripe.model.PaymentIntent;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PaymentIntentLifecycleTest extends StripeFixture {
  @ParameterizedTest
  @ValueSource(strings = {"processing", "requires_capture"})
  void orderDoesNotExpireWhilePaymentIsInProgress(String status) throws Exception {
    String payment = charge(0);
    account.advance(payment, status);
    for (int day = 0; day < 5; day++) {
      runMaintenanceAfter(Duration.ofDays(1));
    }
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    account.advance(payment, "succeeded");
    deliver(SUCCEEDED, payment);
    assertPaidWithoutRefund();
  }

  @Test
  void orderExpiresAfterDirectDebitFails() throws Exception {
    String payment = charge(0);
    account.advance(payment, "processing");
    passDeadline();
    account.advance(payment, "requires_payment_method");
    passDeadline();
    assertThat(current().status()).isEqualTo(OrderStatus.CANCELLED);
    assertThat(intents()).containsExactly("canceled");
  }

  @Test
  void paymentIsRecordedAtOrderDeadlineWhenWebhookIsLate() throws Exception {
    String payment = charge(1_000);
    passDeadline();
    assertPaidWithoutRefund();
    deliver(SUCCEEDED, payment);
    assertThat(engine.payments().history(order)).hasSize(1);
  }

  @Test
  void intentOfExpiredOrderIsCancelledDespiteRateLimit() throws Exception {
    charge(0);
    account.failNext("/cancel", 429);
    passDeadline();
    assertThat(current().status()).isEqualTo(OrderStatus.CANCELLED);
    assertThat(intents()).containsExactly("canceled");
  }

  @ParameterizedTest
  @ValueSource(strings = {"requires_action", "requires_capture"})
  void intentIsCancelledWhenOrderIsCancelled(String status) throws Exception {
    account.advance(charge(0), status);
    engine.orders().cancel(order).orElseThrow();
    runMaintenanceAfter(Duration.ofSeconds(1));
    assertThat(intents()).containsExactly("canceled");
  }

  @Test
  void directDebitIsRefundedIfItSucceedsAfterOrderIsCancelled() throws Exception {
    String payment = charge(0);
    account.advance(payment, "processing");
    engine.orders().cancel(order).orElseThrow();
    runMaintenanceAfter(Duration.ofSeconds(1));
    account.advance(payment, "succeeded");
    passDeadline();
    passDeadline();
    assertThat(account.all("refund", "amount")).containsExactly(1_000L);
  }

  @Test
  void orderIsPaidWhenCustomerPaysJustBeforeIntentIsCancelled() throws Exception {
    String payment = charge(0);
    account.before("/cancel", () -> account.advance(payment, "succeeded"));
    passDeadline();
    assertPaidWithoutRefund();
  }

  @Test
  void stripeOutagePostponesOrderExpiry() throws Exception {
    charge(1_000);
    account.failNext("GET", 503);
    shop.clock().advance(Duration.ofHours(1));
    assertThat(engine.maintenance().runOnce().failures()).hasSize(1);
    passDeadline();
    assertPaidWithoutRefund();
  }

  @Test
  void repeatedCallReturnsSameIntentAfterIdempotencyKeyExpires() throws Exception {
    String payment = charge(0);
    account.forgetKeys();
    assertThat(charge(0)).isEqualTo(payment);
  }

  @Test
  void intentIsReplacedWhenCouponLowersAmountDue() throws Exception {
    charge(0);
    var coupon = shop.coupon(engine.users().find(current().userId()).orElseThrow(), 300);
    engine.orders().applyCoupon(order, coupon.id()).orElseThrow();
    assertThat(stripe.createPaymentIntent(order).orElseThrow().getAmount()).isEqualTo(700);
    assertThat(intents()).containsExactly(PAYABLE, "canceled");
  }

  @ParameterizedTest
  @CsvSource({
    "processing, GET",
    "requires_capture, GET",
    "succeeded, GET",
    "processing, /cancel",
    "succeeded, /cancel"
  })
  void noNewIntentIsCreatedIfExistingIntentIsPaidOrInProgress(String status, String step)
      throws Exception {
    String payment = charge(0);
    engine.orders().payFromBalance(order, Money.of(300)).orElseThrow();
    account.before(step, () -> account.advance(payment, status));
    var result = stripe.createPaymentIntent(order).map(PaymentIntent::getStatus);
    assertThat(intents()).containsExactly(status);
    assertThat(result.orElse("succeeded")).isEqualTo(status);
    assertThat(due()).isEqualTo(status.equals("succeeded") ? 0 : 700);
  }

  @Test
  void declinedIntentCanBePaidWithAnotherCard() throws Exception {
    assertThatThrownBy(() -> confirm("pm_declined")).isInstanceOf(CardException.class);
    assertThat(confirm("pm_good").orElseThrow().getStatus()).isEqualTo("succeeded");
    assertThat(confirm("pm_third")).isEmpty();
    assertThat(intents()).containsExactly("succeeded");
    assertPaidWithoutRefund();
  }

  @Test
  void intentIsRecordedAsOpenBeforeConfirmation() throws Exception {
    List<String> open = new CopyOnWriteArrayList<>();
    account.before("/confirm", () -> open.addAll(engine.payments().openPayments(order)));
    String payment = confirm("pm_good").orElseThrow().getId();
    assertThat(open).containsExactly(payment);
  }

  @Test
  void concurrentConfirmationsChargeOnce() throws Exception {
    account.before("/confirm", unchecked(() -> confirm("pm_other")));
    assertThat(confirm("pm_good").orElseThrow().getStatus()).isEqualTo("succeeded");
    assertThat(intents()).containsExactly("succeeded");
  }

  @Test
  void customerIsNotChargedWhenStoreFailsToRecordIntent() throws Exception {
    account.before("POST", () -> shop.store().goDown());
    assertThatThrownBy(() -> confirm("pm_good")).isInstanceOf(RuntimeException.class);
    assertThat(intents()).containsExactly(PAYABLE);
    shop.store().recover();
    assertThat(confirm("pm_good")).isPresent();
    assertThat(intents()).containsExactly("succeeded");
  }

  /**
   * Races two application instances. The second instance creates its payment just before Stripe
   * serves the first instance's POST or GET request.
   */
  @ParameterizedTest
  @ValueSource(strings = {"POST", "GET"})
  void racingInstancesLeaveOnlyOnePayableIntent(String step) throws Exception {
    StripePayments other = settings().build(engine);
    account.before(
        step,
        unchecked(() -> other.createPaymentIntent(order, more -> more.setDescription("other"))));
    charge(0);
    assertThat(intents()).hasSizeGreaterThan(1).containsOnlyOnce(PAYABLE);
    assertThat(engine.payments().openPayments(order)).hasSize(1);
  }

  @Test
  void intentOfAnotherAccountStaysOpenBesideNewIntent() throws Exception {
    engine.payments().open(order, "pi_of_sandbox").orElseThrow();
    String payment = charge(0);
    assertThat(engine.payments().openPayments(order)).containsExactly("pi_of_sandbox", payment);
  }

  @Test
  void paymentOfAnotherProviderIsNotReportedAsCancelled() {
    engine.payments().open(order, "bank-1").orElseThrow();
    shop.clock().advance(Duration.ofHours(1));
    assertThat(engine.maintenance().runOnce().failures()).hasSize(1);
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_PAYMENT);
  }

  private Optional<PaymentIntent> confirm(String card) throws Exception {
    return stripe.createPaymentIntent(
        order,
        more ->
            more.setConfirm(true).setPaymentMethod(card).setReturnUrl("https://shop.example/done"));
  }

  private static Runnable unchecked(Callable<?> call) {
    return () -> {
      try {
        var unused = call.call();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    };
  }
}
