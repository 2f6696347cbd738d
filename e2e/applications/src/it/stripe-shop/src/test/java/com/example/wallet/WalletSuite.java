package com.example.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.wallet.WalletShop.Wallet;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.stripe.MockStripe;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Tests two instances of {@link WalletShop}, each with the default pool and isolation level. They
 * share only a database and a mock Stripe account.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class WalletSuite {
  private static final Money FIFTY = Money.of(5_000);

  private final MockStripe account = new MockStripe();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<ConfigurableApplicationContext> instances = new ArrayList<>();
  private OrderingEngine engine;
  private ShopFixtures shop;

  /** Creates an empty database, and returns its URL. */
  abstract String createDatabase() throws Exception;

  @BeforeAll
  void start() throws Exception {
    String url = createDatabase();
    for (int i = 0; i < 2; i++) {
      instances.add(
          SpringApplication.run(
              WalletShop.class,
              "--server.address=127.0.0.1",
              "--server.port=0",
              "--spring.datasource.url=" + url,
              "--ordering-engine.jobs=false",
              "--ordering-engine.command-timeout=60s", // generous, for busy machines
              "--ordering-engine.stripe.api-base=" + account.url(),
              "--ordering-engine.stripe.api-key=" + MockStripe.API_KEY,
              "--ordering-engine.stripe.webhook-secret=" + MockStripe.SECRET,
              "--ordering-engine.stripe.currency=USD"));
    }
    engine = instances.get(0).getBean(OrderingEngine.class);
    shop = ShopFixtures.over(engine);
  }

  @AfterAll
  void stop() {
    try (account) {
      assertThat(engine.audit().drifts()).isEmpty();
    } finally {
      threads.shutdownNow();
      instances.forEach(ConfigurableApplicationContext::close);
    }
  }

  private OrderingEngine engine(int instance) {
    return instances.get(instance % 2).getBean(OrderingEngine.class);
  }

  private Wallet wallet(int instance) {
    return instances.get(instance % 2).getBean(Wallet.class);
  }

  /** Tops up 50.00, delivers the webhook to both instances, and returns the payment's id. */
  private String topUp(User user, int instance) throws Exception {
    Wallet wallet = wallet(instance);
    String url =
        wallet.inTransaction(
            () -> {
              assertThat(engine(instance).users().find(user.id()))
                  .isPresent(); // takes the snapshot
              return wallet.topUp(user.id(), FIFTY, UUID.randomUUID().toString()).getUrl();
            });
    String payment = account.complete(url, "succeeded");
    deliver("payment_intent.succeeded", payment, instance);
    deliver("payment_intent.succeeded", payment, instance + 1);
    return payment;
  }

  private void deliver(String type, String payment, int instance) throws Exception {
    String event = MockStripe.event(type, payment);
    String port = instances.get(instance % 2).getEnvironment().getProperty("local.server.port");
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/stripe/webhook"))
            .header("Stripe-Signature", MockStripe.sign(event, MockStripe.SECRET, Instant.now()))
            .POST(HttpRequest.BodyPublishers.ofString(event));
    assertThat(http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(200);
  }

  private void chargeBack(String payment) throws Exception {
    var taken = Map.of("amount", -5_000, "currency", "usd", "fee", 1_500);
    account.add(
        "dp",
        Map.of(
            "payment_intent",
            payment,
            "amount",
            5_000,
            "status",
            "needs_response",
            "balance_transactions",
            List.of(taken)));
    deliver("charge.dispute.updated", payment, 1);
  }

  /** Runs first, so that the customers also race to create the product of top-ups. */
  @Test
  @org.junit.jupiter.api.Order(1)
  void fortyCustomersTopUpBuyAndGetTheRestBack() throws Exception {
    ProductOption mug = shop.product("Mug", 1_200, 40);
    var start = new CyclicBarrier(40);
    List<Callable<Money>> customers = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      User user = shop.user("Customer " + i, 0);
      int instance = i;
      customers.add(
          () -> {
            start.await();
            topUp(user, instance);
            wallet(instance)
                .inTransaction(
                    () ->
                        instances
                            .get(instance % 2)
                            .getBean(OrderingEngine.class)
                            .orders()
                            .checkout(Checkout.by(user.id()).item(mug.id(), 1))
                            .orElseThrow());
            return wallet(instance + 1).payOut(user.id(), Money.of(3_800), "close");
          });
    }

    for (Future<Money> left : threads.invokeAll(customers, 3, TimeUnit.MINUTES)) {
      assertThat(left.get()).isEqualTo(Money.ZERO);
    }
    engine.maintenance().runOnce(MaintenanceTask.REFUNDS).orElseThrow();

    assertThat(account.all("refund", "amount")).hasSize(40).containsOnly(3_800L);
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    assertThat(
            engine
                .reports()
                .totals(today.minusDays(1), today, ZoneOffset.UTC)
                .total()
                .sales()
                .total())
        .isEqualTo(Money.of(40 * 1_200));
  }

  @Test
  void chargebackOfSpentMoneyIsOpenWork() throws Exception {
    User ada = shop.user("Ada", 0);
    String payment = topUp(ada, 0);
    engine
        .orders()
        .checkout(Checkout.by(ada.id()).item(shop.product("Lamp", 1_580, 1).id(), 1))
        .orElseThrow();

    chargeBack(payment);

    Order topUp = engine.orders().findByPaymentReference(payment).orElseThrow();
    assertThat(List.of(shop.balance(ada), topUp.toPay().amount())).containsExactly(0L, 1_580L);
    assertThat(engine.reports().reversedOrders(PageRequest.newestFirst(9)).items()).contains(topUp);
  }

  /** On MySQL, the transaction's snapshot is older than the changes that the payout must see. */
  @Test
  void payoutSeesWhatWasCommittedAfterItsTransactionBegan() throws Exception {
    User ada = shop.user("Ada", 0);
    String first = topUp(ada, 0);
    engine
        .orders()
        .checkout(Checkout.by(ada.id()).item(shop.product("Vase", 1_000, 1).id(), 1))
        .orElseThrow();

    Callable<Outcome<Balance>> payOut =
        () -> engine.balances().payOut(ada.id(), Money.of(4_000), "k");
    Callable<Outcome<Balance>> overtaken =
        () -> {
          assertThat(shop.balance(ada)).isEqualTo(4_000);
          threads
              .submit(
                  () -> {
                    chargeBack(first);
                    return topUp(ada, 1);
                  })
              .get();
          assertThat(engine.balances().payOut(ada.id(), Money.of(4_500), "k").rejection())
              .contains(new InsufficientBalance(ada.id(), Money.of(4_500), Money.of(4_000)));
          return payOut.call();
        };

    Outcome<Balance> outcome;
    try {
      outcome = wallet(0).inTransaction(overtaken);
    } catch (HostTransactionLostException snapshotLacksTheTopUp) {
      outcome = wallet(0).inTransaction(payOut);
    }

    assertThat(outcome.orElseThrow().amount()).isEqualTo(Money.of(1_000));
  }
}
