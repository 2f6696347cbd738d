package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

/**
 * The tests that every framework's example must pass. They cover the behaviour documented in
 * docs/integrations/quarkus-micronaut-jakarta.md.
 */
@TestInstance(Lifecycle.PER_CLASS)
abstract class ShopContract {
  private static final int CALLERS = 60;

  @Inject OrderingEngine engine;
  @Inject GiftService gifts;
  @Inject DataSource database;

  private UserId ada;
  private ProductOptionId mug;

  /** Runs the work in a transaction. Rolls back if the work throws. */
  abstract <T> T inTransaction(Supplier<T> work);

  /** Begins a transaction, marks it rollback-only, runs the work in it, and rolls it back. */
  abstract void inMarkedTransaction(Runnable work);

  abstract int port();

  abstract long openConnections();

  @BeforeEach
  void stock() {
    ada =
        inTransaction(
            () -> {
              NewUser rich = NewUser.named("Ada").openingBalance(Money.of(1_000));
              return engine.users().register(rich).orElseThrow().id();
            });
    NewProduct mugs = NewProduct.of("Acme", "Mug").option("red", Money.of(10), CALLERS);
    mug = engine.catalog().add(mugs).orElseThrow().option("red").id();
  }

  /**
   * Closes the engine and waits until all connections are back in the pool. An open engine would
   * keep some connections.
   */
  @AfterAll
  @Timeout(30)
  void awaitAllConnectionsReturned() {
    engine.close();
    while (openConnections() > 0) {
      Thread.onSpinWait();
    }
  }

  @Test
  void maintenanceStartsAutomatically() {
    assertTrue(
        Thread.getAllStackTraces().keySet().stream()
            .anyMatch(thread -> thread.getName().equals("ordering-engine-expiry")));
  }

  Checkout cart() {
    return Checkout.by(ada).item(mug, 1);
  }

  Order buy() {
    return engine.orders().checkout(cart()).orElseThrow();
  }

  void assertSold(long mugs) {
    assertEquals(CALLERS - mugs, engine.catalog().findOption(mug).orElseThrow().stock());
    PageRequest all = PageRequest.oldestFirst(CALLERS + 1);
    assertEquals(mugs, engine.orders().page(OrderQuery.all().ofUser(ada), all).items().size());
  }

  private long greetings() {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT COUNT(*) FROM greeting")) {
      rows.next();
      return rows.getLong(1);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void orderAndApplicationRowAreCommittedTogether() throws SQLException {
    long before = inTransaction(this::greetings);
    Checkout cart = cart();
    gifts.order(cart, "Happy birthday", "first");
    gifts.order(cart, "Happy birthday", "first");
    assertSold(1);

    assertThrows(
        SQLException.class, () -> gifts.order(cart(), "Happy birthday ".repeat(10), "second"));
    assertSold(1);
    assertEquals(before + 1, inTransaction(this::greetings));
  }

  @Test
  void rollbackDiscardsOrder() {
    assertThrows(
        IllegalStateException.class,
        () ->
            inTransaction(
                () -> {
                  throw new IllegalStateException("after order " + buy().id());
                }));
    assertSold(0);
  }

  @Test
  void orderInRollbackOnlyTransactionIsNotCommitted() {
    inMarkedTransaction(this::buy);
    assertSold(0);
  }

  @Test
  void orderCanBePlacedAndPaidInOneTransaction() {
    Order paid =
        inTransaction(
            () -> {
              Order placed = engine.orders().place(cart()).orElseThrow();
              return engine.orders().pay(placed.id()).orElseThrow();
            });
    assertEquals(OrderState.AWAITING_SHIPMENT, paid.state());
    assertSold(1);
  }

  /**
   * The pool has fewer connections than there are callers, and each caller already holds a
   * connection when it calls the engine.
   */
  @Test
  void allCheckoutsSucceedWithMoreCallersThanConnections() throws Exception {
    ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
    CyclicBarrier start = new CyclicBarrier(CALLERS);
    try {
      List<Future<Order>> orders =
          IntStream.range(0, CALLERS)
              .mapToObj(
                  i ->
                      callers.submit(
                          () -> {
                            start.await();
                            return inTransaction(
                                () -> {
                                  greetings();
                                  return buy();
                                });
                          }))
              .toList();
      for (Future<Order> order : orders) {
        order.get();
      }
    } finally {
      callers.shutdown();
    }
    assertSold(CALLERS);
  }

  private HttpResponse<String> post(Object option, long quantity) throws Exception {
    String cart = "[{\"optionId\": %s, \"quantity\": %d}]".formatted(option, quantity);
    return post(BodyPublishers.ofString(cart));
  }

  private HttpResponse<String> post(BodyPublisher cart) throws Exception {
    URI uri = URI.create("http://localhost:" + port() + "/users/" + ada + "/orders");
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(uri)
                .header("Content-Type", "application/json")
                .version(HttpClient.Version.HTTP_1_1)
                .POST(cart)
                .build(),
            BodyHandlers.ofString());
  }

  @Test
  void idsAndMoneyAreNumbersInJson() throws Exception {
    HttpResponse<String> sold = post(mug, 2);
    assertEquals(200, sold.statusCode(), sold.body());
    assertTrue(sold.body().contains("\"userId\":" + ada + ","), sold.body());
    assertTrue(sold.body().contains("\"paymentAmount\":20,"), sold.body());
  }

  @Test
  void rejectedCheckoutReturnsHttpErrorStatus() throws Exception {
    HttpResponse<String> soldOut = post(mug, CALLERS + 1);
    assertEquals(422, soldOut.statusCode(), soldOut.body());
    assertTrue(soldOut.body().contains("\"code\":\"OUT_OF_STOCK\""), soldOut.body());
    assertEquals(404, post(999_999_999, 1).statusCode());
    assertEquals(400, post(mug, 0).statusCode());
    assertSold(0);
  }

  @Test
  void oversizedRequestBodyIsRejected() throws Exception {
    BodyPublisher cart = BodyPublishers.ofString("[" + " ".repeat(1 << 20) + "]");
    assertEquals(413, post(BodyPublishers.fromPublisher(cart)).statusCode(), "chunked");
  }
}
