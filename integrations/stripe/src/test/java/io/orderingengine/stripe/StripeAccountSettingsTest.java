package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.stripe.param.checkout.SessionCreateParams;
import io.orderingengine.order.OrderState;
import io.orderingengine.testing.TestShop;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the settings, limits and payment methods that real Stripe accounts have. */
final class StripeAccountSettingsTest extends StripeFixture {
  private static final String THANKS = "https://shop.example/thanks";

  private String url(Consumer<SessionCreateParams.Builder> options) throws Exception {
    return stripe.checkoutUrl(order, THANKS, options).orElseThrow();
  }

  private String complete(String status) throws Exception {
    return account.complete(url(options -> {}), status);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void accountDefaultsDoNotChangeTheTotal(boolean managedPayments) throws Exception {
    account.addsTaxByDefault = !managedPayments;
    account.hasManagedPaymentsByDefault = managedPayments;
    deliver(SUCCEEDED, complete("succeeded"));
    assertPaidWithoutRefund();
  }

  static Stream<Arguments> optionsThatChangeTheTotal() {
    var rate =
        Map.of("display_name", "Post", "fixed_amount", Map.of("amount", 500, "currency", "usd"));
    var recovery = Map.of("enabled", true, "allow_promotion_codes", true);
    String fixed = "shipping_options[0][shipping_rate_data][fixed_amount]";
    return Stream.of(
        Arguments.of("after_expiration", Map.of("recovery", recovery), "addDiscount"),
        Arguments.of("after_expiration[recovery][allow_promotion_codes]", "true", "addDiscount"),
        Arguments.of("automatic_tax[enabled]", true, "call tax or addCharge"),
        Arguments.of("managed_payments[enabled]", true, "call tax or addCharge"),
        Arguments.of("discounts[0][coupon]", "ten", "addDiscount"),
        Arguments.of("discounts", Map.of("0", Map.of("coupon", "ten")), "addDiscount"),
        Arguments.of("optional_items[0][price]", "price_1", "call item"),
        Arguments.of("line_items[1][price]", "price_1", "call item"),
        Arguments.of("line_items[0][adjustable_quantity][enabled]", true, "call item"),
        Arguments.of("line_items[0][tax_rates][0]", "txr_1", "call tax or addCharge"),
        Arguments.of(fixed + "[amount]", "500", "addFee"),
        Arguments.of(fixed + "[currency_options][usd][amount]", 500, "addFee"),
        Arguments.of("automatic_tax", Map.of("enabled", true), "call tax or addCharge"),
        Arguments.of("allow_promotion_codes", true, "addDiscount"),
        Arguments.of("discounts", List.of(Map.of("coupon", "ten")), "addDiscount"),
        Arguments.of("shipping_options", List.of(Map.of("shipping_rate_data", rate)), "addFee"),
        Arguments.of("shipping_options", List.of(Map.of("shipping_rate", "shr_paid")), "addFee"));
  }

  @ParameterizedTest
  @MethodSource("optionsThatChangeTheTotal")
  void optionThatChangesTheTotalIsRefused(String name, Object value, String remedy) {
    assertThatThrownBy(() -> url(options -> options.putExtraParam(name, value)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(remedy);
    assertThat(engine.payments().openPayments(order)).isEmpty();
  }

  @Test
  void optionsThatKeepTheTotalAreAccepted() throws Exception {
    Map<String, Object> harmless =
        Map.of(
            "after_expiration[recovery][allow_promotion_codes]",
            false,
            "line_items[0][price_data][product_data][description]",
            "A mug",
            "metadata[discounts]",
            "ten",
            "shipping_options[0][shipping_rate_data][fixed_amount][amount]",
            0);
    assertThat(url(options -> options.putAllExtraParam(harmless))).contains("cs_");
  }

  @Test
  void extraParameterCannotOverrideAmountOfPaymentIntent() {
    assertThatThrownBy(() -> stripe.createPaymentIntent(order, it -> it.putExtraParam("amount", 1)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(intents()).isEmpty();
  }

  @Test
  void recoveredSessionOfExpiredOrderIsRefunded() throws Exception {
    String expired = url(it -> it.putExtraParam("after_expiration[recovery][enabled]", true));
    passDeadline();
    assertThat(current().state()).isEqualTo(OrderState.EXPIRED);
    deliver(SUCCEEDED, account.complete(expired, "succeeded")); // stands for Stripe's copy
    shop.runMaintenance();
    assertThat(account.all("refund", "amount")).containsExactly(1_000L);
  }

  @Test
  void freeShippingRateIsAccepted() throws Exception {
    var free = SessionCreateParams.ShippingOption.builder().setShippingRate("shr_free").build();
    assertThat(url(options -> options.addShippingOption(free).setAllowPromotionCodes(false)))
        .contains("cs_");
  }

  @ParameterizedTest
  @CsvSource({"colour, red", "submit_type, gamble", "custom_text[footer], hi"})
  void mockRejectsWhatTheSdkDoesNotHave(String name, String value) {
    assertThatThrownBy(() -> url(options -> options.putExtraParam(name, value)))
        .hasMessageContaining("parameter_unknown: " + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST /v1/checkout", "POST /v1/payment_intents", "/confirm"})
  void rateLimitIsRetriedWhilePaymentIsCreated(String request) throws Exception {
    account.failNext(request, 429);
    url(options -> {});
    assertThat(stripe.createPaymentIntent(order, options -> options.setConfirm(true))).isPresent();
    assertThat(intents()).containsExactly("succeeded");
  }

  @ParameterizedTest
  @CsvSource({"oxxo, succeeded, AWAITING_SHIPMENT", "boleto, requires_payment_method, EXPIRED"})
  void voucherKeepsOrderUntilItIsPaidOrExpires(String method, String end, OrderState state)
      throws Exception {
    String payment = charge(0);
    account.advance(payment, "requires_action");
    account.set(payment, "next_action", Map.of("type", method + "_display_details"));
    for (int day = 0; day < 3; day++) {
      runMaintenanceAfter(Duration.ofDays(1));
    }
    account.advance(payment, end);
    passDeadline();
    assertThat(current().state()).isEqualTo(state);
  }

  @Test
  void keyOfAnotherAccountDoesNotExpireProcessingDebit() throws Exception {
    String payment = complete("processing");
    try (var other = new MockStripe()) {
      var unused = settings().apiBase(other.url()).build(engine);
      shop.clock().advance(Duration.ofHours(1));
      assertThat(engine.maintenance().runOnce().expiredOrders()).isZero();
    }
    stripe = settings().build(engine);
    account.advance(payment, "succeeded");
    passDeadline();
    assertPaidWithoutRefund();
  }

  /** Chooses a bank transfer on the given day, one day before the order's deadline. */
  private String chooseBankTransferOnDay(int day) throws Exception {
    var deadline = shop.clock().instant().plus(Duration.ofDays(day + 1));
    engine.orders().changeDeadline(order, deadline).orElseThrow();
    shop.clock().advance(Duration.ofDays(day));
    String payment = complete("requires_action");
    account.set(payment, "created", shop.clock().instant().getEpochSecond());
    account.set(payment, "next_action", Map.of("type", "display_bank_transfer_instructions"));
    return payment;
  }

  @Test
  void bankTransferChosenShortlyBeforeTheDeadlinePaysTheOrder() throws Exception {
    String payment = chooseBankTransferOnDay(13);
    runMaintenanceAfter(Duration.ofDays(1));
    runMaintenanceAfter(Duration.ofDays(1));
    account.advance(payment, "succeeded");
    deliver(SUCCEEDED, payment);
    assertPaidWithoutRefund();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 13})
  void bankTransferIsAwaitedForTwoWeeksAndRefundedIfLater(int day) throws Exception {
    String payment = chooseBankTransferOnDay(day);
    int hours = 0;
    for (; current().state() != OrderState.EXPIRED && hours < 16 * 24; hours++) {
      runMaintenanceAfter(Duration.ofHours(1));
    }
    assertThat(hours).isBetween(14 * 24, 15 * 24);
    assertThat(account.requests()).isLessThan(70);
    account.advance(payment, "succeeded");
    deliver(SUCCEEDED, payment);
    assertThat(shop.runMaintenance().sentRefunds()).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sk_test_mock", "rkcs_test_mock"})
  void eachTestRunGetsItsOwnSessionFromOneSandbox(String key) throws Exception {
    account.apiKey = key;
    for (int run = 0; run < 12; run++) {
      try (TestShop again = TestShop.open()) {
        var sandbox = settings().apiKey(key).build(again.engine());
        account.complete(
            sandbox.checkoutUrl(place(again, 1_000), THANKS).orElseThrow(), "succeeded");
      }
    }
    assertThat(account.all("checkout.session", "status")).hasSize(12);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SUCCEEDED,
        SUCCEEDED + " checkout.session.completed",
        "checkout.session.completed " + SUCCEEDED
      })
  void saleTakesAtMostSixRequests(String webhooks) throws Exception {
    String payment = complete("succeeded");
    String session = engine.payments().openPayments(order).get(0);
    for (String type : webhooks.split(" ", -1)) {
      assertThat(send(MockStripe.event(type, payment).replace("x_1", session))).isEqualTo(200);
      assertPaidWithoutRefund();
      passDeadline();
    }
    assertThat(engine.payments().openPayments(order)).isEmpty();
    assertThat(account.requests()).isLessThanOrEqualTo(6);
    assertThat(Collections.max(account.requestsByEndpoint().values())).isEqualTo(2);
  }

  @Test
  void saleWithOwnFormReadsItsPaymentIntentTwice() throws Exception {
    pay();
    passDeadline();
    assertThat(account.requestsByEndpoint())
        .isEqualTo(
            Map.of(
                "POST /v1/payment_intents", 1,
                "GET /v1/payment_intents/ID", 2,
                "GET /v1/refunds", 1,
                "GET /v1/disputes", 1));
  }
}
