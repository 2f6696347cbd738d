package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Measures a bulk cancellation through the console in Chromium. It cancels the 20,000 orders that
 * used one coupon, in a database with a million other orders. It also times an order's page. See
 * benchmarks/README.md for the command.
 */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
final class BulkCancellationBenchmark {
  private static final int ORDERS = 20_000;

  /**
   * SQL that inserts a million unrelated shipped orders. Half are older than the orders to cancel,
   * and half are newer. Their ids are far above the ids that the engine assigns.
   */
  private static final String OTHERS =
      """
      CREATE TEMPORARY TABLE plan AS SELECT 1000000000000 + n AS id, n,
        (now() AT TIME ZONE 'UTC') + (n - 500000) * INTERVAL '1 second' AS placed FROM generate_series(1, 1000000) n;
      INSERT INTO ordering_order (id, user_id, order_date, status, shipped_at, total_amount, discount_amount, payment_amount, version, created_at, modified_at)
      SELECT id, $user, placed, 'PAID', placed, 1000, 0, 1000, 2, placed, placed FROM plan;
      INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, created_at, modified_at)
      SELECT id, id, $option, 1000, 1, 0, 0, placed, placed FROM plan;
      INSERT INTO ordering_payment (id, order_id, status, amount, created_at, modified_at) SELECT id, id, 'PAID', 1000, placed, placed FROM plan;
      """;

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void cancelsAllOrdersOfOneCoupon() throws Exception {
    String url = System.getProperty("postgresql.url");
    List<String> settings =
        List.of("--spring.datasource.url=" + url, "--ordering-engine.schema=migrate");
    try (var visit = new ConsoleVisit("/ordering-engine", settings);
        Connection connection = DriverManager.getConnection(url);
        Statement sql = connection.createStatement()) {
      OrderingEngine engine = visit.engine();
      ProductOptionId mug =
          engine
              .catalog()
              .add(NewProduct.named("Mug", Money.of(1_000), ORDERS))
              .orElseThrow()
              .onlyOption()
              .id();
      CouponId coupon =
          engine.coupons().create(NewCoupon.of(Money.of(900), ORDERS)).orElseThrow().id();
      UserId other = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
      buy(engine, mug, coupon);
      sql.execute(OTHERS.replace("$user", "" + other).replace("$option", "" + mug));
      sql.execute("ANALYZE");

      timePages(visit, other);

      long start = System.nanoTime();
      visit.open("/ordering-engine/act?do=cancel-orders&coupon=" + coupon);
      long shown = System.nanoTime();
      assertThat(visit.text()).contains("$20,000.00");
      visit.press("Cancel 20,000 orders");
      visit.awaitText("Continue with");
      visit.screenshot("console-progress");
      visit.awaitText("Finished.");
      System.out.printf(
          "confirmation page: %.1f s, cancellation: %.1f s%n",
          (shown - start) / 1e9, (System.nanoTime() - shown) / 1e9);

      assertThat(engine.orders().count(OrderQuery.all().inState(OrderState.CANCELLED), 2 * ORDERS))
          .isEqualTo(ORDERS);
      assertThat(engine.catalog().findOption(mug).orElseThrow().stock()).isEqualTo(ORDERS);
      assertThat(
              sql.executeQuery(
                      "SELECT 1 FROM ordering_balance WHERE balance <> 100 AND user_id <> " + other)
                  .next())
          .as("a customer who was not refunded")
          .isFalse();
    }
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void refundsOneOptionOfTheMostOrders() throws Exception {
    List<String> settings =
        List.of(
            "--spring.datasource.url=" + System.getProperty("postgresql.url"),
            "--ordering-engine.schema=migrate");
    try (var visit = new ConsoleVisit("/ordering-engine", settings)) {
      OrderingEngine engine = visit.engine();
      var shop = ShopFixtures.over(engine);
      ProductOptionId lp = shop.product("LP", 2_800, 25_000).id();
      Checkout cart =
          Checkout.by(shop.user("Bob", 0).id())
              .item(lp, 1)
              .addFee(Money.of(490))
              .tax(TaxRates.percentIncluded(19));
      inParallel(25_000, () -> payByCard(engine, cart));
      long start = System.nanoTime();
      visit.open("/ordering-engine/act?do=refund-units&option=" + lp);
      long shown = System.nanoTime();
      visit.press("Refund 25,000 orders: $822,500.00");
      visit.awaitText("Finished.");
      System.out.printf(
          "review: %.1f s, refunds: %.1f s%n",
          (shown - start) / 1e9, (System.nanoTime() - shown) / 1e9);

      assertThat(visit.text()).contains("$822,500.00");
      assertThat(
              engine
                  .orders()
                  .count(OrderQuery.all().withOption(lp).inState(OrderState.REFUNDED), 30_000))
          .isEqualTo(25_000);
    }
  }

  /** Times the first page of the orders to ship, behind {@code -Dwaiting} pre-orders. */
  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void listsOrdersToShipBehindWaitingOrders() throws Exception {
    List<String> settings =
        List.of(
            "--spring.datasource.url=" + System.getProperty("postgresql.url"),
            "--ordering-engine.schema=migrate");
    try (var visit = new ConsoleVisit("/ordering-engine", settings)) {
      OrderingEngine engine = visit.engine();
      var shop = ShopFixtures.over(engine);
      UserId ada = shop.user("Ada", 0).id();
      ProductOptionId lp = shop.product("LP", 2_800, 0).id();
      ProductOptionId shirt = shop.product("Shirt", 2_500, 100).id();
      ProductOptionId single = shop.product("Single", 900, 0).id();
      int waiting = Integer.getInteger("waiting", 5_000);
      engine.catalog().setStockLevel(lp, 0, waiting, null).orElseThrow();
      engine.catalog().setStockLevel(single, 0, waiting, null).orElseThrow();
      inParallel(waiting, () -> payByCard(engine, Checkout.by(ada).item(lp, 1).item(single, 1)));
      inParallel(60, () -> payByCard(engine, Checkout.by(ada).item(shirt, 1)));
      time(visit, "orders?state=AWAITING_SHIPMENT", "Orders to ship: 60<");
    }
  }

  private static Order payByCard(OrderingEngine engine, Checkout cart) {
    Order order = engine.orders().place(cart).orElseThrow();
    return engine
        .payments()
        .record(order.id(), PaymentEvent.received("pi_" + order.id(), order.toPay()))
        .orElseThrow();
  }

  /** Times the pages of a card order with a return, and of its customer, who has a million more. */
  private static void timePages(ConsoleVisit visit, UserId customer) throws Exception {
    OrderingEngine engine = visit.engine();
    Orders orders = engine.orders();
    NewProduct cup = NewProduct.named("Cup", Money.of(1_000), 9);
    ProductOptionId option = engine.catalog().add(cup).orElseThrow().onlyOption().id();
    Checkout cart = Checkout.by(customer).item(option, 3).metadata("address", "12 Mill Road");
    OrderId id = orders.place(cart).orElseThrow().id();
    engine.payments().record(id, PaymentEvent.received("pi_1", Money.of(3_000))).orElseThrow();
    orders.ship(id, NewShipment.ofRest(), "parcel").orElseThrow();
    orders.exchange(id, ReturnedItem.discarded(option, 1), option, "broken").orElseThrow();
    var returned = List.of(ReturnedItem.toStock(option, 1).fromCustomer());
    orders
        .asStoreCredit()
        .grantRefund(id, NewRefund.empty().items(returned), UUID.randomUUID().toString())
        .orElseThrow();

    time(visit, "find?of=order&q=" + id, "Ada");
    time(visit, "find?of=customer&q=" + customer, "Ada");
  }

  private static void time(ConsoleVisit visit, String page, String expected) throws Exception {
    URI address = URI.create("http://localhost:" + visit.port() + "/ordering-engine/" + page);
    long[] nanos = new long[300];
    for (int i = 0; i < nanos.length; i++) {
      long start = System.nanoTime();
      try (InputStream body = address.toURL().openStream()) {
        String text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
        assertThat(i < 200 || text.contains(expected)).as(text).isTrue();
      }
      nanos[i] = System.nanoTime() - start;
    }
    Arrays.sort(nanos, 200, 300);
    System.out.printf("%s: median %.0f ms after 200 requests%n", page, nanos[250] / 1e6);
  }

  private static void buy(OrderingEngine engine, ProductOptionId mug, CouponId coupon)
      throws Exception {
    Callable<Order> buyer =
        () -> {
          UserId user =
              engine
                  .users()
                  .register(NewUser.named("Bob").openingBalance(Money.of(100)))
                  .orElseThrow()
                  .id();
          IssuedCouponId issued = engine.coupons().issue(coupon, user).orElseThrow().id();
          return engine
              .orders()
              .checkout(Checkout.by(user).item(mug, 1).coupon(issued))
              .orElseThrow();
        };
    inParallel(ORDERS, buyer);
  }

  private static void inParallel(int count, Callable<Order> buyer) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(64);
    try {
      for (Future<Order> order : threads.invokeAll(Collections.nCopies(count, buyer))) {
        order.get();
      }
    } finally {
      threads.shutdown();
    }
  }
}
