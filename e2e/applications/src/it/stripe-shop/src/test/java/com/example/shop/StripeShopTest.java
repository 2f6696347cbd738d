package com.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.stripe.MockStripe;
import io.orderingengine.stripe.StripePayments;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.UserId;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.view.RedirectView;

/**
 * Tests Stripe payments in a Spring Boot application with the default security, pool and database,
 * including 40 concurrent customers.
 */
final class StripeShopTest {
  private static final int CUSTOMERS = 40;
  private static final String LOGIN =
      "Basic " + Base64.getEncoder().encodeToString("user:test".getBytes(UTF_8));
  private static final PasswordEncoder PASSWORDS =
      new BCryptPasswordEncoder(4); // BCrypt's lowest cost
  private static final MockStripe ACCOUNT = new MockStripe();
  private static final HttpClient STRIPE = HttpClient.newHttpClient();
  private static ConfigurableApplicationContext context;

  @Entity(name = "receipt")
  static class Receipt {
    @Id long userId;
  }

  @SpringBootApplication
  @RestController
  static class Shop {
    private final OrderingEngine engine;
    private final StripePayments stripe;
    private final EntityManager entities;

    Shop(OrderingEngine engine, StripePayments stripe, EntityManager entities) {
      this.engine = engine;
      this.stripe = stripe;
      this.entities = entities;
    }

    @Bean
    static PasswordEncoder passwords() {
      return PASSWORDS;
    }

    @GetMapping("/csrf")
    public String csrf(CsrfToken token) {
      return token.getToken();
    }

    @PostMapping("/plain")
    public String plain(long user, long option) throws StripeException {
      Checkout cart = Checkout.by(UserId.of(user)).item(ProductOptionId.of(option), 1);
      String requestId = "cart-" + user;
      // tag::stripeCheckout[]
      Order order = engine.orders().place(cart, requestId).orElseThrow();
      return stripe.createPaymentIntent(order.id()).map(PaymentIntent::getClientSecret).orElse("");
      // end::stripeCheckout[]
    }

    @PostMapping("/checkout")
    public RedirectView checkout(long user, long option) throws StripeException {
      Checkout cart = Checkout.by(UserId.of(user)).item(ProductOptionId.of(option), 1);
      String requestId = "cart-" + user;
      // tag::stripeCheckoutSession[]
      Order order = engine.orders().place(cart, requestId).orElseThrow();
      String orderPage = "https://shop.example/orders/" + order.id();
      return new RedirectView(stripe.checkoutUrl(order.id(), orderPage).orElse(orderPage));
      // end::stripeCheckoutSession[]
    }

    @PostMapping("/transactional")
    @Transactional
    public String transactional(long user, long option) throws StripeException {
      Receipt receipt = new Receipt();
      receipt.userId = user;
      entities.persist(receipt);
      entities.flush();
      return plain(user, option);
    }
  }

  @BeforeAll
  static void start() {
    context =
        SpringApplication.run(
            Shop.class,
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.security.user.password=" + PASSWORDS.encode("test"),
            "--ordering-engine.stripe.api-base=" + ACCOUNT.url(),
            "--ordering-engine.stripe.api-key=" + MockStripe.API_KEY,
            "--ordering-engine.stripe.webhook-secret=" + MockStripe.SECRET,
            "--ordering-engine.stripe.currency=USD");
  }

  @AfterAll
  static void stop() {
    try (ACCOUNT) {
      context.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/plain", "/transactional"})
  void concurrentCustomersCanPayAndGetRefunded(String path) throws Exception {
    OrderingEngine engine = context.getBean(OrderingEngine.class);
    ShopFixtures shop = ShopFixtures.over(engine);
    long mug = shop.product("Mug", 1_000, CUSTOMERS).id().value();
    HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    String token = send(browser, request("/csrf").header("Authorization", LOGIN)).body();
    CyclicBarrier start = new CyclicBarrier(CUSTOMERS);
    List<Callable<String>> customers = new ArrayList<>();
    for (int i = 0; i < CUSTOMERS; i++) {
      String address = path + "?option=" + mug + "&user=" + shop.user("Ada", 0).id().value();
      customers.add(
          () -> {
            start.await(1, TimeUnit.MINUTES);
            var response =
                send(
                    browser,
                    post(address, "").headers("Authorization", LOGIN, "X-CSRF-TOKEN", token));
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            String payment = response.body().replace("_secret_mock", "");
            ACCOUNT.set(payment, "amount_received", 1_000);
            assertThat(webhook("/stripe/webhook", payment, MockStripe.SECRET)).isEqualTo(200);
            return payment;
          });
    }
    List<String> payments = new ArrayList<>();
    List<Order> orders = new ArrayList<>();
    ExecutorService threads = Executors.newFixedThreadPool(CUSTOMERS);
    try {
      for (var result : threads.invokeAll(customers, 3, TimeUnit.MINUTES)) {
        payments.add(result.get());
        orders.add(engine.orders().findByPaymentReference(result.get()).orElseThrow());
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(orders).extracting(Order::id).hasSize(CUSTOMERS).doesNotHaveDuplicates();
    assertThat(orders).extracting(Order::state).containsOnly(OrderState.AWAITING_SHIPMENT);

    Order cancelled = orders.get(0);
    engine.orders().cancel(cancelled.id(), "cancel" + path).orElseThrow();
    engine.maintenance().runOnce(MaintenanceTask.REFUNDS).orElseThrow();
    assertThat(ACCOUNT.all("refund", "payment_intent")).containsOnlyOnce(payments.get(0));
  }

  @Test
  void customerPaysOnCheckoutPage() throws Exception {
    OrderingEngine engine = context.getBean(OrderingEngine.class);
    ShopFixtures shop = ShopFixtures.over(engine);
    HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    String token = send(browser, request("/csrf").header("Authorization", LOGIN)).body();
    long mug = shop.product("Mug", 1_000, 1).id().value();
    String address = "/checkout?option=" + mug + "&user=" + shop.user("Ada", 0).id().value();
    var response =
        send(browser, post(address, "").headers("Authorization", LOGIN, "X-CSRF-TOKEN", token));
    String payment =
        ACCOUNT.complete(response.headers().firstValue("Location").orElseThrow(), "succeeded");
    assertThat(webhook("/stripe/webhook", payment, MockStripe.SECRET)).isEqualTo(200);
    assertThat(engine.orders().findByPaymentReference(payment).orElseThrow().state())
        .isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void onlyTheWebhookBypassesSecurity() throws Exception {
    assertThat(webhook("/stripe/webhook", "pi_unknown", MockStripe.SECRET)).isEqualTo(200);
    assertThat(webhook("/stripe/webhook", "pi_unknown", "whsec_other")).isEqualTo(400);
    assertThat(webhook("/stripe/webhook/x", "pi_unknown", MockStripe.SECRET)).isIn(302, 401, 403);
    assertThat(send(STRIPE, request("/stripe/webhook")).statusCode()).isIn(302, 401);
    assertThat(send(STRIPE, request("/csrf")).statusCode()).isIn(302, 401);
    var withoutToken = post("/plain?user=1&option=1", "").header("Authorization", LOGIN);
    assertThat(send(STRIPE, withoutToken).statusCode()).isIn(302, 401, 403);
  }

  private static int webhook(String path, String payment, String secret) throws Exception {
    String body = MockStripe.event("payment_intent.succeeded", payment);
    String signature = MockStripe.sign(body, secret, Instant.now());
    var request = post(path, body).header("Content-Type", "application/json; charset=utf-8");
    return send(STRIPE, request.header("Stripe-Signature", signature)).statusCode();
  }

  private static HttpRequest.Builder post(String path, String body) {
    return request(path).POST(HttpRequest.BodyPublishers.ofString(body));
  }

  private static HttpRequest.Builder request(String path) {
    String port = context.getEnvironment().getProperty("local.server.port");
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .timeout(Duration.ofMinutes(1));
  }

  private static HttpResponse<String> send(HttpClient client, HttpRequest.Builder request)
      throws Exception {
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }
}
