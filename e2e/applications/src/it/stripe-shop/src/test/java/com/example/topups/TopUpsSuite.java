package com.example.topups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.example.topups.TopUpShop.Wallet;
import com.stripe.StripeClient;
import io.orderingengine.examples.providers.StripeTopUps;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.stripe.MockStripe;
import io.orderingengine.stripe.StripePayments;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.RejectedException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;

/** Tests {@link StripeTopUps} beside the Stripe module, on the same webhook. */
abstract class TopUpsSuite extends TopUpsFixture {
  @Test
  void revenueCountsOnlyThePurchase() throws Exception {
    String payment = pay(ada);
    deliver("checkout.session.completed", payment);
    buy(1_200);
    assertThat(payOutAndSend()).isEqualTo(3_800);
    deliver("refund.created", payment);

    assertThat(refunds(payment)).containsExactly(3_800L);
    assertBalanceAndDebt(0, 0);
    assertThat(revenueOfToday()).isEqualTo(1_200);
  }

  @Test
  void laterReturnCanBePaidOutToo() throws Exception {
    String payment = topUp();
    Order order = buy(1_200);
    wallet.payOut(ada.id());
    engine.orders().cancel(order.id()).orElseThrow();
    assertThat(payOutAndSend()).as("while the first payout waits").isZero();
    assertThat(payOutAndSend()).isEqualTo(1_200);
    assertThat(refunds(payment)).containsExactly(1_200L, 3_800L);
    assertBalanceAndDebt(0, 0);
  }

  @Test
  void eachCardGetsAtMostWhatItPaid() throws Exception {
    List<String> payments = List.of(topUp(), topUp());
    wallet.topUp(ada.id()); // abandoned
    engine.balances().topUp(ada.id(), Money.of(700)).orElseThrow();
    assertThat(payOutAndSend()).isEqualTo(10_000);
    assertThat(payments).map(this::refunds).containsOnly(List.of(5_000L));
    assertBalanceAndDebt(700, 0);
  }

  @Test
  void duplicateReorderedAndLateWebhooksCountOnce() throws Exception {
    String payment = pay(ada);
    refundInDashboard(payment, 1_000);
    for (String type : List.of("charge.refunded", SUCCEEDED, SUCCEEDED, "refund.created")) {
      deliver(type, payment);
      assertBalanceAndDebt(4_000, 0);
      forgetAllKeys();
    }
  }

  @Test
  void orderIsPaidThroughTheSameWebhookWithoutFurtherRequests() throws Exception {
    OrderId orderId = engine.orders().place(cart(ada, 900), "cart").orElseThrow().id();
    var url = one.getBean(StripePayments.class).checkoutUrl(orderId, "https://shop.example");
    String payment = account.complete(url.orElseThrow(), "succeeded");
    int before = account.requests();
    deliver(SUCCEEDED, payment);

    assertThat(account.requests() - before).isEqualTo(3);
    assertThat(revenueOfToday()).isEqualTo(900);
    assertBalanceAndDebt(0, 0);
  }

  @Test
  void otherPaymentsAndEventsCreditNothing() throws Exception {
    deliver(SUCCEEDED, "pi_unknown");
    deliver("charge.refunded", null);
    deliver("invoice.paid", pay(ada));
    deliver(SUCCEEDED, account.complete(wallet.topUp(ada.id()).getUrl(), "processing"));
    for (var metadata : List.of(Map.of(), Map.of("card_top_up", "of another shop"))) {
      deliver(SUCCEEDED, account.add("pi", Map.of("status", "succeeded", "metadata", metadata)));
    }
    String discounted = pay(ada);
    account.set(discounted, "amount_received", 4_000);
    assertThat(post(one, MockStripe.event(SUCCEEDED, discounted))).isGreaterThan(299);
    assertBalanceAndDebt(0, 0);
  }

  @Test
  void unsupportedInputIsRefused() {
    assertThatThrownBy(() -> topUps.start(ada.id(), Money.ZERO, "https://shop.example"))
        .hasMessageContaining("must be positive");
    assertThatThrownBy(() -> wallet.topUp(UserId.of(404_404)))
        .isInstanceOf(RejectedException.class);
    assertThatThrownBy(() -> topUps.handleWebhook("{\"related_object\": {}}"))
        .hasMessageContaining("snapshot events");
    assertThatThrownBy(() -> topUpsWith(one.getBean(JdbcTemplate.class), "ISK"))
        .hasMessageContaining("unit of ISK");
  }

  @Test
  void nextTopUpPaysTheDebtOfADashboardRefund() throws Exception {
    String payment = topUp();
    buy(1_200);
    refundInDashboard(payment, 4_000);
    deliver("charge.refunded", payment);
    assertBalanceAndDebt(0, 200);
    topUp();
    assertBalanceAndDebt(4_800, 0);
  }

  @ParameterizedTest
  @CsvSource({
    "lost, usd, -5000, 0, 0, 1200",
    "won, usd, -5000, 5000, 3800, 0",
    "lost, usd, -5000, 2000, 800, 0",
    "lost, usd, -5000, 1000, 0, 200",
    "lost, eur, -4000, 0, 0, 1200",
    "won, eur, -4000, 3900, 3800, 0",
    "lost, eur, -4000, 2000, 1300, 0"
  })
  void disputeTakesWhatTheShopHasLost(
      String status, String currency, long withdrawn, long returned, long balance, long debt)
      throws Exception {
    String dispute = account.add("dp", Map.of("payment_intent", topUp(), "amount", 5_000));
    buy(1_200);
    update(dispute, "warning_needs_response", currency);
    assertBalanceAndDebt(3_800, 0);
    update(dispute, "needs_response", currency, withdrawn);
    assertBalanceAndDebt(0, 1_200);
    update(dispute, status, currency, withdrawn, returned);
    assertBalanceAndDebt(balance, debt);
  }

  @Test
  void chargebackAfterAPayoutIsOwedInFull() throws Exception {
    String payment = topUp();
    Order order = buy(1_200);
    payOutAndSend();
    chargeBack(payment);
    assertBalanceAndDebt(0, 5_000);
    engine.orders().cancel(order.id()).orElseThrow();
    assertThat(topUps.collectDebt(ada.id())).isEqualTo(Money.of(3_800));
    assertBalanceAndDebt(0, 3_800);
  }

  @Test
  void debtBlocksAPayoutToAnotherCard() throws Exception {
    String disputed = topUp();
    topUp();
    buy(9_000);
    chargeBack(disputed);
    engine.balances().topUp(ada.id(), Money.of(500)).orElseThrow();
    assertThat(payOutAndSend()).isZero();
    assertBalanceAndDebt(0, 3_500);
  }

  @Test
  void debtCancelsAWaitingPayout() throws Exception {
    String disputed = topUp();
    payOutAndSend();
    String second = topUp();
    assertThat(wallet.payOut(ada.id())).isEqualTo(5_000);
    chargeBack(disputed);
    sendPayouts(one);
    assertThat(refunds(second)).isEmpty();
    assertBalanceAndDebt(0, 0);
  }

  @Test
  void debtDoesNotCancelAPayoutWithAnUnknownOutcome() throws Exception {
    String payment = topUp();
    buy(1_200);
    account.failNext("POST /v1/refunds", 500);
    payOutAndSend();
    refundInDashboard(payment, 1);
    account.forgetKeys();
    sendPayouts(one);

    assertThat(refunds(payment)).containsExactly(3_800L, 1L);
    assertBalanceAndDebt(0, 1);
  }

  @Test
  void retryNeverAsksForMoreThanThePaymentHolds() throws Exception {
    String payment = topUp();
    account.failNext("POST /v1/refunds", 429);
    payOutAndSend();
    update(chargeBack(payment), "lost", "usd", -5_000, 2_000);
    account.forgetKeys();
    sendPayouts(one);
    assertThat(refunds(payment)).isEmpty();
    assertBalanceAndDebt(2_000, 0);

    assertThat(payOutAndSend()).isEqualTo(2_000);
    assertThat(refunds(payment)).containsExactly(2_000L);
    assertBalanceAndDebt(0, 0);
  }

  @Test
  void refundThatAppearsAfterItsPayoutWasCancelledIsOwed() throws Exception {
    String payment = topUp();
    account.failNext("POST /v1/refunds", 500);
    payOutAndSend();
    update(chargeBack(payment), "lost", "usd", -5_000, 2_000);
    sendPayouts(one);
    assertBalanceAndDebt(2_000, 0);

    refundInDashboard(payment, 5_000);
    deliver("refund.created", payment);
    assertBalanceAndDebt(0, 3_000);
  }

  @Test
  void transactionThatCollectsFirstDoesNotDeadlockWithAWebhook() throws Exception {
    topUp();
    for (int round = 0; round < 5; round++) {
      OrderId orderId = buy(1_200).id();
      String event = MockStripe.event(SUCCEEDED, pay(ada));
      Runnable cancel =
          () -> {
            topUps.collectDebt(ada.id());
            engine.orders().cancel(orderId).orElseThrow();
            topUps.collectDebt(ada.id());
          };
      Callable<Integer> cancelling = Executors.callable(() -> wallet.inTransaction(cancel), 200);
      assertThat(race(List.of(cancelling, () -> post(other, event)))).containsOnly(200);
    }
    assertBalanceAndDebt(30_000, 0);
  }

  @Test
  void erasedCustomerCanStillBePaidOut() throws Exception {
    String payment = pay(ada);
    engine.users().erase(ada.id()).orElseThrow();
    deliver(SUCCEEDED, payment);

    assertThat(payOutAndSend()).isEqualTo(5_000);
    assertThat(refunds(payment)).containsExactly(5_000L);
  }

  @Test
  void dashboardRefundWithALateWebhookIsNotPaidAgain() throws Exception {
    String payment = topUp();
    buy(3_000);
    refundInDashboard(payment, 2_000);
    payOutAndSend();
    assertThat(refunds(payment)).containsExactly(2_000L);
    assertBalanceAndDebt(0, 0);
  }

  @Test
  void refusedPayoutReturnsToTheBalanceAndThenUsesAnotherCard() throws Exception {
    String older = topUp();
    topUp();
    buy(6_000);
    account.refuseRefunds(400, "invalid_request_error", "charge_not_refundable", "");
    payOutAndSend();
    assertBalanceAndDebt(4_000, 0);
    account.acceptRefunds();
    payOutAndSend();
    assertThat(refunds(older)).containsExactly(4_000L);
    assertBalanceAndDebt(0, 0);
  }

  @Test
  void refundThatFailsAtOnceOrLaterReturnsToTheBalance() throws Exception {
    String payment = topUp();
    account.createRefundsAs("failed");
    payOutAndSend();
    assertBalanceAndDebt(5_000, 0);

    account.acceptRefunds();
    payOutAndSend();
    assertBalanceAndDebt(0, 0);
    account.set((String) account.all("refund", "id").get(0), "status", "failed");
    deliver("refund.failed", payment);
    deliver("charge.refund.updated", payment);
    assertBalanceAndDebt(5_000, 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void refundWhoseResponseWasLostIsNotRepeated(boolean hasWebhook) throws Exception {
    String payment = topUp();
    buy(4_000);
    account.loseRefundResponses();
    payOutAndSend();
    account.acceptRefunds();
    forgetAllKeys();
    if (hasWebhook) {
      deliver("refund.created", payment);
    }
    assertThat(payOutAndSend()).isZero();
    assertThat(refunds(payment)).containsExactly(1_000L);
    assertBalanceAndDebt(0, 0);
  }

  @Test
  void stripeErrorsOnlyDelayTheMoney() throws Exception {
    String payment = pay(ada);
    account.failNext("GET /v1/disputes", 403);
    assertThat(post(one, MockStripe.event(SUCCEEDED, payment))).isGreaterThan(299);
    deliver(SUCCEEDED, payment);
    for (int status : List.of(401, 429, 500)) {
      account.failNext("POST /v1/refunds", status);
      payOutAndSend();
      assertBalanceAndDebt(0, 0);
    }
    assertThat(refunds(payment)).isEmpty();
    account.forgetKeys();
    sendPayouts(one);
    assertThat(refunds(payment)).containsExactly(5_000L);
  }

  @Test
  void payoutOfATransactionThatRollsBackIsNotSent() throws Exception {
    String payment = topUp();
    Runnable impatient =
        () -> {
          topUps.payOut(ada.id());
          topUps.sendPayouts();
        };
    assertThatThrownBy(() -> wallet.inTransaction(impatient)).hasMessageContaining("outside");
    sendPayouts(one);
    assertThat(refunds(payment)).isEmpty();
    assertBalanceAndDebt(5_000, 0);
  }

  /** Each step of a top-up's life crashes at its first statement, then at its second, and so on. */
  @Test
  void crashAtAnyStatementChangesNoAmount() throws Exception {
    String payment = pay(ada);
    String event = MockStripe.event(SUCCEEDED, payment);
    crashUntilDone(crashing -> crashing.handleWebhook(event));
    assertBalanceAndDebt(5_000, 0);
    buy(3_000);
    refundInDashboard(payment, 1_000);
    crashUntilDone(crashing -> crashing.handleWebhook(event));
    assertBalanceAndDebt(1_000, 0);
    crashUntilDone(crashing -> crashing.payOut(ada.id()));
    crashUntilDone(StripeTopUps::sendPayouts);
    assertThat(refunds(payment)).containsExactly(1_000L, 1_000L);
    assertBalanceAndDebt(0, 0);
  }

  private void crashUntilDone(ThrowingConsumer<StripeTopUps> step) {
    var crash = new Error("crash");
    var statementsLeft = new AtomicInteger();
    var database =
        new JdbcTemplate(one.getBean(DataSource.class)) {
          @Override
          protected void applyStatementSettings(Statement statement) {
            if (statementsLeft.getAndDecrement() == 0) {
              throw crash;
            }
          }
        };
    int crashes = 0;
    Throwable failure;
    while ((failure = catchThrowable(() -> step.accept(topUpsWith(database, "USD")))) == crash) {
      statementsLeft.set(++crashes);
      account.forgetKeys();
    }
    assertThat(failure).isNull();
    assertThat(crashes).isGreaterThan(2);
  }

  private StripeTopUps topUpsWith(JdbcTemplate database, String currency) {
    var stripe = StripeClient.builder().setApiBase(account.url()).setApiKey(MockStripe.API_KEY);
    var transactions = one.getBean(PlatformTransactionManager.class);
    return new StripeTopUps(engine, database, transactions, stripe.build(), currency);
  }

  @Test
  void payoutSeesAPurchaseAndAPayoutAfterItsSnapshot() throws Exception {
    String payment = topUp();
    payOutAfter(() -> buy(1_200));
    engine.balances().topUp(ada.id(), Money.of(2_000)).orElseThrow();
    payOutAfter(this::payOutAndSend);
    assertThat(refunds(payment)).containsExactly(1_200L, 3_800L);
    assertBalanceAndDebt(800, 0);
  }

  private void payOutAfter(Runnable concurrent) {
    wallet.inTransaction(
        () -> {
          shop.balance(ada); // takes the snapshot
          CompletableFuture.runAsync(concurrent, threads).join();
          topUps.payOut(ada.id());
        });
    sendPayouts(one);
  }

  @Test
  void fortyCustomersRaceOnTwoInstances() throws Exception {
    List<User> users = Stream.generate(() -> shop.user("Bea", 0)).limit(40).toList();
    List<String> payments =
        race(users.stream().<Callable<String>>map(it -> () -> pay(it)).toList());
    List<Callable<Object>> webhooks = new ArrayList<>();
    for (String payment : payments) {
      webhooks.add(() -> post(one, MockStripe.event(SUCCEEDED, payment)));
      webhooks.add(() -> post(other, MockStripe.event("refund.created", payment)));
    }
    assertThat(race(webhooks)).containsOnly(200);
    assertThat(users).map(shop::balance).containsOnly(5_000L);

    List<Callable<Object>> calls = new ArrayList<>();
    for (User user : users) {
      Checkout cart = cart(user, 1_200);
      calls.add(() -> engine.orders().checkout(cart));
      calls.add(() -> wallet.payOut(user.id()));
      calls.add(() -> other.getBean(Wallet.class).payOut(user.id()));
    }
    race(calls);
    webhooks.add(Executors.callable(() -> sendPayouts(one), 200));
    webhooks.add(Executors.callable(() -> sendPayouts(other), 200));
    assertThat(race(webhooks)).containsOnly(200);

    assertThat(users).map(shop::balance).containsOnly(0L);
    assertThat(users).map(user -> topUps.collectDebt(user.id())).containsOnly(Money.ZERO);
    assertThat(payments).map(this::refunds).isSubsetOf(List.of(List.of(3_800L), List.of(5_000L)));
    long paidOut = payments.stream().mapToLong(payment -> refunds(payment).get(0)).sum();
    assertThat(paidOut + revenueOfToday()).isEqualTo(40 * 5_000);
  }
}
