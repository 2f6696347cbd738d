package com.example.topups;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.topups.TopUpShop.ManualScheduler;
import com.example.topups.TopUpShop.Wallet;
import com.stripe.exception.StripeException;
import io.orderingengine.OrderingEngine;
import io.orderingengine.examples.providers.StripeTopUps;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.stripe.MockStripe;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Two instances of {@link TopUpShop}, each with the default pool and isolation level. They share
 * only a database and a mock Stripe account. Each test gets a new customer.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TopUpsFixture {
  static final String SUCCEEDED = "payment_intent.succeeded";

  final MockStripe account = new MockStripe();
  final SettableClock clock = SettableClock.at(Instant.parse("2026-01-01T12:00:00Z"));
  final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpClient http = HttpClient.newHttpClient();
  ConfigurableApplicationContext one;
  ConfigurableApplicationContext other;
  OrderingEngine engine;
  ShopFixtures shop;
  StripeTopUps topUps;
  Wallet wallet;
  User ada;

  /** Creates an empty database, and returns its URL. */
  abstract String createDatabase() throws Exception;

  @BeforeAll
  void start() throws Exception {
    String url = createDatabase();
    one = start(url);
    other = start(url);
    engine = one.getBean(OrderingEngine.class);
    shop = ShopFixtures.over(engine);
    topUps = one.getBean(StripeTopUps.class);
    wallet = one.getBean(Wallet.class);
    String page = Files.readString(Path.of(System.getProperty("balances.md")));
    String script = page.split("```sql")[1].split("```")[0].strip();
    List.of(script.split(";")).forEach(one.getBean(JdbcTemplate.class)::execute);
    account.addsTaxByDefault = true;
    account.hasManagedPaymentsByDefault = true;
  }

  private ConfigurableApplicationContext start(String url) {
    var application = new SpringApplication(TopUpShop.class);
    application.addInitializers(it -> it.getBeanFactory().registerSingleton("clock", clock));
    return application.run(
        "--server.address=127.0.0.1",
        "--server.port=0",
        "--spring.datasource.url=" + url,
        "--logging.level.io.orderingengine.stripe=warn",
        "--ordering-engine.jobs=false",
        "--ordering-engine.command-timeout=60s", // generous, for busy machines
        "--ordering-engine.forget-keys-after=30d",
        "--ordering-engine.stripe.api-base=" + account.url(),
        "--ordering-engine.stripe.api-key=" + MockStripe.API_KEY,
        "--ordering-engine.stripe.webhook-secret=" + MockStripe.SECRET,
        "--ordering-engine.stripe.currency=USD");
  }

  @BeforeEach
  void register() {
    account.acceptRefunds();
    clock.advance(Duration.ofDays(1));
    ada = shop.user("Ada", 0);
  }

  @AfterEach
  void noPayoutIsLeft() {
    var database = one.getBean(JdbcTemplate.class);
    assertThat(database.update("DELETE FROM card_top_up WHERE payout <> 0")).isZero();
  }

  @AfterAll
  void stop() {
    try {
      assertThat(engine.audit().drifts()).isEmpty();
    } finally {
      threads.shutdownNow();
      one.close();
      other.close();
      account.close();
    }
  }

  /** Pays a top-up of 5,000 without a webhook, and returns the payment's id. */
  String pay(User user) throws StripeException {
    return account.complete(wallet.topUp(user.id()).getUrl(), "succeeded");
  }

  String topUp() throws Exception {
    String payment = pay(ada);
    deliver(SUCCEEDED, payment);
    return payment;
  }

  Checkout cart(User user, long price) {
    return Checkout.by(user.id()).item(shop.product("Mug", price, 1).id(), 1);
  }

  Order buy(long price) {
    return engine.orders().checkout(cart(ada, price)).orElseThrow();
  }

  void sendPayouts(ConfigurableApplicationContext instance) {
    instance.getBean(ManualScheduler.class).task.run();
  }

  long payOutAndSend() {
    long amount = wallet.payOut(ada.id());
    sendPayouts(other);
    return amount;
  }

  void deliver(String type, String payment) throws Exception {
    assertThat(post(one, MockStripe.event(type, payment))).as(type).isEqualTo(200);
  }

  int post(ConfigurableApplicationContext instance, String event) throws Exception {
    String port = instance.getEnvironment().getProperty("local.server.port");
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/stripe/webhook"))
            .header("Content-Type", "application/json; charset=utf-8")
            .header("Stripe-Signature", MockStripe.sign(event, MockStripe.SECRET, Instant.now()))
            .POST(HttpRequest.BodyPublishers.ofString(event));
    return http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  void refundInDashboard(String payment, long amount) {
    account.add("re", Map.of("payment_intent", payment, "amount", amount, "status", "succeeded"));
  }

  /** Opens a dispute of 5,000, and returns its id. */
  String chargeBack(String payment) throws Exception {
    String dispute = account.add("dp", Map.of("payment_intent", payment, "amount", 5_000));
    update(dispute, "needs_response", "usd", -5_000);
    return dispute;
  }

  /** Sets a dispute's status and all its balance transactions, and delivers its webhook. */
  void update(String dispute, String status, String currency, long... moves) throws Exception {
    var transactions =
        LongStream.of(moves)
            .mapToObj(it -> Map.of("amount", it, "currency", currency, "fee", 1_500));
    account.set(dispute, "status", status);
    account.set(dispute, "balance_transactions", transactions.toList());
    deliver("charge.dispute.updated", (String) account.get(dispute, "payment_intent"));
  }

  /** Returns the amounts of a payment's refunds that have not failed. */
  List<Long> refunds(String payment) {
    return account.all("refund", "id").stream()
        .map(String.class::cast)
        .filter(id -> payment.equals(account.get(id, "payment_intent")))
        .filter(id -> !"failed".equals(account.get(id, "status")))
        .map(id -> (Long) account.get(id, "amount"))
        .toList();
  }

  void forgetAllKeys() {
    account.forgetKeys();
    clock.advance(Duration.ofDays(31));
    engine.maintenance().runOnce().orElseThrow();
  }

  long revenueOfToday() {
    LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    return engine.reports().totals(today, today, ZoneOffset.UTC).total().net().total().amount();
  }

  void assertBalanceAndDebt(long balance, long debt) {
    String sum = "SELECT COALESCE(SUM(debt), 0) FROM card_top_up WHERE user_id = ?";
    Long stored = one.getBean(JdbcTemplate.class).queryForObject(sum, Long.class, ada.id().value());
    assertThat(List.of(shop.balance(ada), stored)).containsExactly(balance, debt);
  }

  /** Starts the tasks together, and returns their results. */
  <T> List<T> race(List<Callable<T>> tasks) throws Exception {
    var start = new CyclicBarrier(tasks.size());
    List<Future<T>> running = new ArrayList<>();
    for (Callable<T> task : tasks) {
      running.add(
          threads.submit(
              () -> {
                start.await();
                return task.call();
              }));
    }
    List<T> results = new ArrayList<>();
    for (Future<T> result : running) {
      results.add(result.get(3, TimeUnit.MINUTES));
    }
    return results;
  }
}
