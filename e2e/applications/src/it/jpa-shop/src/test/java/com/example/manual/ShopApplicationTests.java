package com.example.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.shop.ShopHttpClient;
import com.example.shop.ShopHttpClient.JsonResponse;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests the behavior described in docs/integrations/spring-boot.md, in an application built from
 * that page's code snippets.
 */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
@TestPropertySource(properties = "spring.config.name=manual")
class ShopApplicationTests {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @Autowired private OrderingEngine engine;
  @Autowired private GiftService gifts;
  @Autowired private DataPlatform platform;
  @Autowired private OrderMails mails;
  @Autowired private JdbcTemplate database;
  @Autowired private TransactionTemplate transaction;

  @Value("${local.server.port}")
  private int port;

  private ShopHttpClient http;
  private UserId ada;
  private ProductOptionId mug;

  /** Stands in for a servlet container's login: the query {@code as=ROLE} grants that role. */
  @TestConfiguration
  static class Login {
    @Bean
    Filter login() {
      return (request, response, chain) ->
          chain.doFilter(
              new HttpServletRequestWrapper((HttpServletRequest) request) {
                @Override
                public boolean isUserInRole(String role) {
                  return ("as=" + role).equals(getQueryString());
                }
              },
              response);
    }
  }

  @BeforeEach
  void stock() {
    http = new ShopHttpClient(port);
    NewUser rich = NewUser.named("Ada").openingBalance(Money.of(1_000));
    ada = engine.users().register(rich).orElseThrow().id();
    NewProduct mugs = NewProduct.of("Acme", "Mug").option("red", Money.of(10), 20);
    mug = engine.catalog().add(mugs).orElseThrow().option("red").id();
  }

  private long stockLeft() {
    return engine.catalog().findOption(mug).orElseThrow().stock();
  }

  private JsonResponse buy(String key, Object option, long quantity) {
    String cart = "[{\"optionId\": %s, \"quantity\": %d}]".formatted(option, quantity);
    return http.post("/users/" + ada + "/orders", key, cart);
  }

  private static void await(String what, BooleanSupplier condition) {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime()).as("%s, in time", what).isLessThan(end);
      Thread.onSpinWait();
    }
  }

  @Test
  void repeatedRequestWithSameKeyCreatesOneOrder() {
    JsonResponse first = buy("cart-1", mug, 2);
    assertThat(first.status()).isEqualTo(200);
    assertThat(first.at("$.paymentAmount")).isEqualTo(20);
    assertThat(first.at("$.userId")).isEqualTo((int) ada.value());
    assertThat(first.at("$.items[0].unitPrice")).isEqualTo(10);

    assertThat(buy("cart-1", mug, 2).at("$.id")).isEqualTo(first.at("$.id"));
    assertThat(stockLeft()).isEqualTo(18);
  }

  @Test
  void statelessCartTakesNoPriceFromTheRequest() {
    String items = "[{\"optionId\": %s, \"quantity\": 2, \"unitPrice\": 1}]".formatted(mug);
    String order = "{\"items\": %s, \"shown\": %s, \"fee\": 0, \"discount\": 9}";
    assertThat(http.post("/cart/quote", "", items).at("$.paymentAmount")).isEqualTo(520);
    assertThat(http.post("/my/orders", "low", order.formatted(items, 2)).status()).isEqualTo(409);
    assertThat(http.post("/my/orders", "none", order.formatted(items, null)).status())
        .isEqualTo(400);
    Object id = http.post("/my/orders", "shown", order.formatted(items, 520)).at("$.id");
    assertThat(http.get("/my/orders/" + id).at("$.paymentAmount")).isEqualTo(520);
  }

  @Test
  void emptyFindIsReturnedAsProblemDetail() {
    JsonResponse foreign = http.get("/my/orders/" + buy("foreign", mug, 1).at("$.id"));
    assertThat(foreign.status()).isEqualTo(404);
    assertThat(foreign.at("$.code")).isEqualTo("ORDER_NOT_FOUND");
  }

  @Test
  void oversizedCartIsRejected() {
    String path = "/users/" + ada + "/orders";
    String cart = "[" + " ".repeat(1 << 20) + "]";
    assertThat(http.post(path, "huge", cart).status()).isEqualTo(413);
    assertThat(http.postChunked(path, "huge", cart).at("$.code")).isEqualTo("CART_TOO_LARGE");
  }

  @Test
  void oversizedCartIsRejectedAtFunctionalEndpoint() {
    assertThat(http.post("/quote", "", "[{\"optionId\": 4, \"quantity\": 2}]").at("$[0].optionId"))
        .isEqualTo(4);
    JsonResponse huge = http.postChunked("/quote", "", "[" + " ".repeat(1 << 20) + "]");
    assertThat(huge.status()).isEqualTo(413);
    assertThat(huge.at("$.code")).isEqualTo("CART_TOO_LARGE");
  }

  @Test
  void outcomeIsUnwrappedWhenControllerReturnsIt() {
    String cancel = "/orders/" + buy("cart-0", mug, 1).at("$.id") + "/cancel";
    assertThat(http.post(cancel, "", "").at("$.status")).isEqualTo("CANCELLED");
    JsonResponse again = http.post(cancel, "", "");
    assertThat(again.status()).isEqualTo(409);
    assertThat(again.at("$.code")).isEqualTo("NOT_CANCELLABLE");
  }

  @Test
  void nextPageTokenReturnsRemainingOrders() {
    IntStream.range(0, 21).forEach(i -> engine.orders().checkout(cart(0)).orElseThrow());
    JsonResponse first = http.get("/users/" + ada + "/orders");
    assertThat(first.at("$.items.length()")).isEqualTo(20);
    JsonResponse second = http.get("/users/" + ada + "/orders?page=" + first.at("$.next"));
    assertThat(second.at("$.items.length()")).isEqualTo(1);
    assertThat(second.at("$.next")).isNull();
  }

  /** Returns a cart with one unit of a new product at the given price. */
  private Checkout cart(int price) {
    NewProduct leaflet = NewProduct.of("Acme", "Leaflet").option("A5", Money.of(price), 1);
    return Checkout.by(ada)
        .item(engine.catalog().add(leaflet).orElseThrow().options().get(0).id(), 1);
  }

  @Test
  void rejectionIsReturnedAsProblemDetail() {
    JsonResponse soldOut = buy("cart-2", mug, 21);
    assertThat(soldOut.status()).isEqualTo(422);
    assertThat(soldOut.response().headers().firstValue("Content-Type").orElseThrow())
        .startsWith("application/problem+json");
    assertThat(soldOut.at("$.code")).isEqualTo("OUT_OF_STOCK");
    assertThat(soldOut.at("$.type")).isEqualTo("urn:ordering-engine:problem:out-of-stock");
    assertThat(List.of("optionId", "requested", "available"))
        .map(fact -> soldOut.at("$.facts." + fact))
        .containsExactly((int) mug.value(), 21, 20);
    assertThat(buy("cart-3", 999_999_999, 1).status()).isEqualTo(404);
  }

  @Test
  void invalidArgumentReturns400WithFieldName() {
    for (JsonResponse bad :
        List.of(
            http.get("/users/ada/orders"),
            http.get("/users/" + ada + "/orders?page=2"),
            buy("cart-4", "\"red\"", 1),
            buy("cart-4", mug, 0),
            buy("", mug, 1))) {
      assertThat(bad.status()).as(bad.response().body()).isEqualTo(400);
      assertThat(bad.at("$.code")).isEqualTo("INVALID_ARGUMENT");
    }
    assertThat(http.post("/users/" + ada + "/orders", "cart-4", "[null]").at("$.field"))
        .isEqualTo("items");
    assertThat(
            http.post("/users/" + ada + "/orders", "cart-4", cartWithFractionalQuantity()).status())
        .isNotEqualTo(200);
    assertThat(http.get("/users/ada/orders").at("$.field")).isEqualTo("userId");
    assertThat(buy("cart-4", "\"red\"", 1).at("$.field")).isEqualTo("optionId");
    assertThat(buy("cart-4", mug, 0).at("$.field")).isEqualTo("quantity");
  }

  private String cartWithFractionalQuantity() {
    return "[{\"optionId\": %s, \"quantity\": 1.5}]".formatted(mug);
  }

  @Test
  void orderAndApplicationRowCommitOrRollBackTogether() {
    Checkout cart = Checkout.by(ada).item(mug, 1);
    Order order = gifts.order(cart, "Happy birthday", "first");
    assertThat(gifts.order(cart, "Happy birthday", "first")).isEqualTo(order);
    assertThat(greetings(order)).isEqualTo(1);

    String tooLong = "Happy birthday ".repeat(10);
    assertThatThrownBy(() -> gifts.order(Checkout.by(ada).item(mug, 5), tooLong, "second"))
        .hasMessageContaining("greeting");
    assertThat(stockLeft()).isEqualTo(19);
  }

  private int greetings(Order order) {
    return database.queryForObject(
        "SELECT COUNT(*) FROM greeting WHERE order_id = ?", Integer.class, order.id().value());
  }

  /**
   * Runs ten concurrent transactions on a pool of two connections, which would deadlock if a
   * transaction needed a second connection.
   */
  @Test
  void transactionsNeedNoSecondConnection() throws Exception {
    var callers = Executors.newFixedThreadPool(10);
    try {
      List<Future<Order>> orders =
          IntStream.range(0, 20)
              .mapToObj(
                  i ->
                      callers.submit(
                          () -> gifts.order(Checkout.by(ada).item(mug, 1), "Hi", "gift-" + i)))
              .toList();
      for (Future<Order> order : orders) {
        assertThat(greetings(order.get())).isEqualTo(1);
      }
      assertThat(stockLeft()).isZero();
    } finally {
      callers.shutdown();
    }
  }

  @Test
  void commandOutsideTransactionCommitsImmediately() {
    Checkout cart = Checkout.by(ada).item(mug, 1);
    Order order = engine.orders().checkout(cart).orElseThrow();
    transaction.executeWithoutResult(
        status -> {
          engine.orders().cancel(order.id()).orElseThrow();
          status.setRollbackOnly();
        });
    assertThat(stockLeft()).isEqualTo(19);
    assertThat(CompletableFuture.supplyAsync(() -> engine.orders().find(order.id())).join())
        .contains(order);
  }

  @Test
  void eventsAreDeliveredToBothHandlerBeans() {
    Order order = engine.orders().checkout(Checkout.by(ada).item(mug, 1)).orElseThrow();
    await(
        "the event of the order",
        () -> platform.sent.stream().map(OrderingEvent::orderId).anyMatch(order.id()::equals));
    await(
        "the mail of the order",
        () -> mails.sent.stream().map(OrderingEvent::orderId).anyMatch(order.id()::equals));
  }

  @Test
  void actuatorExposesEngineMetricsAndHealth() {
    buy("cart-5", mug, 1);
    buy("cart-6", mug, 50);
    String commands = "/actuator/metrics/ordering.engine.commands?tag=command:order";
    assertThat((Double) http.get(commands + "&tag=code:ACCEPTED").at("$.measurements[0].value"))
        .isPositive();
    assertThat((Double) http.get(commands + "&tag=code:OUT_OF_STOCK").at("$.measurements[0].value"))
        .isPositive();
    for (String name :
        List.of(
            "wait",
            "groups",
            "events.waiting",
            "events.age",
            "repayments.due",
            "repayments.age",
            "open.work")) {
      assertThat(http.get("/actuator/metrics/ordering.engine." + name).status())
          .as(name)
          .isEqualTo(200);
    }
    JsonResponse health = http.get("/actuator/health");
    assertThat(health.at("$.components.orderingEngine.status")).isEqualTo("UP");
    assertThat(health.at("$.components.orderingEngine.details.ordersSetAside")).isEqualTo(0);
    assertThat(health.at("$.components.orderingEngine.details.shortages")).isEqualTo(0);
  }

  @Test
  void consoleRequiresItsRoleWithoutSpringSecurity() {
    JsonResponse refused = http.get("/ordering-engine");
    assertThat(refused.status()).isEqualTo(403);
    assertThat(refused.response().body()).contains("spring.security.user.roles=ADMIN");

    JsonResponse console = http.get("/ordering-engine?as=ADMIN");
    assertThat(console.status()).isEqualTo(200);
    assertThat(console.response().body()).contains("Best sellers");
  }
}
