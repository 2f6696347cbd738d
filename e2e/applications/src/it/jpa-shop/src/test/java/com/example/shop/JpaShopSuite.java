package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests a JPA application with Spring Boot's default settings under concurrent load. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT)
abstract class JpaShopSuite {
  private static final int CUSTOMERS = 40;
  private static final int READERS = 5;
  private static final int REQUESTS_PER_CLIENT = 5;
  private static final int STOCK = 1_000;

  @Autowired OrderingEngine engine;
  @Autowired private MemberRepository members;
  @Autowired private GreetingRepository greetings;
  @Autowired private GreetingService gifts;
  @Autowired private MemberService service;
  @Autowired private TransactionRetryService retries;
  @Autowired private WarehouseService warehouse;
  @Autowired private TransactionTemplate transaction;
  @Autowired private HikariDataSource pool;
  @Autowired private JdbcTemplate database;

  @Value("${local.server.port}")
  private int port;

  private ShopHttpClient http;
  private ProductOptionId mug;

  @BeforeEach
  void open() {
    http = new ShopHttpClient(port);
    NewProduct mugs = NewProduct.of("Acme", "Mug").option("red", Money.of(10), STOCK);
    mug = engine.catalog().add(mugs).orElseThrow().option("red").id();
  }

  private Member registerMember(int number) {
    NewUser user = NewUser.named("Customer " + number).openingBalance(Money.of(1_000));
    UserId account = engine.users().register(user).orElseThrow().id();
    return members.save(new Member("customer-" + number, account.value()));
  }

  private int buy(Member member, String path) {
    String cart = "[{\"optionId\": %s, \"quantity\": 1}]".formatted(mug);
    return http.post("/members/" + member.getId() + path, "", cart).status();
  }

  @Test
  void concurrentOrdersAllSucceed() throws Exception {
    orderConcurrently("/orders");
    assertSold(CUSTOMERS * REQUESTS_PER_CLIENT);
  }

  @Test
  void concurrentSearchesOfRequestsThatHoldAConnectionAllSucceed() throws Exception {
    orderConcurrently("/orders-after-search");
    assertSold(CUSTOMERS * REQUESTS_PER_CLIENT);
  }

  @Test
  void customersQuoteOrderWithAnAddressAndPayWithoutATransaction() throws Exception {
    CouponId code =
        engine.coupons().create(NewCoupon.of(Money.of(4), CUSTOMERS)).orElseThrow().id();
    List<Callable<Integer>> visits = new ArrayList<>();
    for (int i = 0; i < CUSTOMERS; i++) {
      Member member = registerMember(i);
      visits.add(() -> quoteOrderAndPay("/members/" + member.getId() + "/cart", code));
    }
    ExecutorService browsers = Executors.newFixedThreadPool(CUSTOMERS);
    try {
      for (Future<Integer> paid : browsers.invokeAll(visits)) {
        assertThat(paid.get()).isEqualTo(11);
      }
    } finally {
      browsers.shutdown();
    }
    String addresses =
        "SELECT COUNT(*) FROM ordering_order_item i JOIN ordering_order_metadata m"
            + " ON m.order_id = i.order_id AND m.metadata_key = 'address'"
            + " WHERE i.product_detail_id = ? AND m.metadata_value = 'Mühlweg 12'";
    assertThat(count(addresses)).isEqualTo(CUSTOMERS);
    assertSold(CUSTOMERS);
  }

  /** Returns what the customer has paid from the balance. */
  private Integer quoteOrderAndPay(String cart, CouponId code) {
    String items = "[{\"optionId\": %s, \"quantity\": 1}]".formatted(mug);
    Object shown = http.post(cart + "/quote", "", items).at("$.paymentAmount");
    String form = "{\"items\": %s, \"address\": \"Mühlweg 12\", \"shown\": %s}";
    Object order = http.post(cart + "/order", "order", form.formatted(items, shown)).at("$.id");
    String payment = "{\"order\": %s, \"code\": %s}".formatted(order, code);
    return (Integer) http.post(cart + "/payment", "payment", payment).at("$.heldFromBalance");
  }

  @Test
  void concurrentOrdersInTransactionsAllSucceed() throws Exception {
    long before = greetings.count();
    orderConcurrently("/gifts?text=Hello");
    assertSold(CUSTOMERS * REQUESTS_PER_CLIENT);
    assertThat(greetings.count() - before).isEqualTo(CUSTOMERS * REQUESTS_PER_CLIENT);
  }

  @Test
  void customersReplaceTheirOrdersAtOnceInTransactions() throws Exception {
    engine.catalog().compareAndSetStock(mug, STOCK, CUSTOMERS).orElseThrow();
    CouponId code =
        engine.coupons().create(NewCoupon.of(Money.of(4), CUSTOMERS)).orElseThrow().id();
    var start = new CyclicBarrier(CUSTOMERS);
    List<Callable<Order>> replacements = new ArrayList<>();
    for (int i = 0; i < CUSTOMERS; i++) {
      UserId user = UserId.of(registerMember(i).getAccount());
      Checkout cart = Checkout.by(user).item(mug, 1).claimCoupon(code).fromBalance(Money.of(2));
      Checkout changed = cart.addFee(Money.of(5)).replacing(gifts.place(cart).id());
      replacements.add(
          () -> {
            start.await(1, TimeUnit.MINUTES);
            return gifts.place(changed);
          });
    }
    ExecutorService browsers = Executors.newFixedThreadPool(CUSTOMERS);
    try {
      for (Future<Order> replaced : browsers.invokeAll(replacements)) {
        assertThat(replaced.get().toPay()).isEqualTo(Money.of(9));
      }
    } finally {
      browsers.shutdown();
    }
    String links =
        "SELECT COUNT(*) FROM ordering_order_item i"
            + " JOIN ordering_order_replacement r ON r.order_id = i.order_id"
            + " WHERE i.product_detail_id = ?";
    assertThat(count(links)).isEqualTo(CUSTOMERS);
    assertThat(count("SELECT stock FROM ordering_product_details WHERE id = ?")).isZero();
    assertThat(engine.audit().drifts()).isEmpty();
  }

  @Test
  void customersPlaceTaxedCartsAtOnceInTransactions() throws Exception {
    TaxRates rates = TaxRates.percentAdded(20).percentFor(mug, 10);
    var start = new CyclicBarrier(CUSTOMERS);
    List<Callable<Order>> requests = new ArrayList<>();
    for (int i = 0; i < CUSTOMERS; i++) {
      UserId user = UserId.of(registerMember(i).getAccount());
      Checkout cart = Checkout.by(user).item(mug, 3).addFee(Money.of(5)).tax(rates);
      requests.add(
          () -> {
            start.await(1, TimeUnit.MINUTES);
            return gifts.place(cart);
          });
    }
    List<OrderId> orders = new ArrayList<>();
    ExecutorService browsers = Executors.newFixedThreadPool(CUSTOMERS);
    try {
      for (Future<Order> placed : browsers.invokeAll(requests)) {
        orders.add(placed.get().id());
      }
    } finally {
      browsers.shutdown();
    }
    assertThat(engine.orders().details(orders).values())
        .hasSize(CUSTOMERS)
        .extracting(details -> details.tax().tax())
        .containsOnly(Money.of(3 + 1));
    assertThat(engine.audit().drifts()).isEmpty();
  }

  @Test
  void concurrentRequestsWithSameKeyCreateOneOrder() throws Exception {
    Checkout cart = Checkout.by(UserId.of(registerMember(1).getAccount())).item(mug, 1);
    List<Callable<Boolean>> requests = Collections.nCopies(6, () -> gifts.orderOnce(cart, "same"));
    List<Boolean> results = new ArrayList<>();
    ExecutorService browsers = Executors.newFixedThreadPool(requests.size());
    try {
      for (Future<Boolean> result : browsers.invokeAll(requests)) {
        results.add(result.get());
      }
    } finally {
      browsers.shutdown();
    }
    assertThat(results).containsOnlyOnce(true);
    assertSold(1);
  }

  @Test
  void concurrentTransactionsSellExactlyTheAvailableStock() throws Exception {
    long stock = engine.catalog().findOption(mug).orElseThrow().stock();
    engine.catalog().compareAndSetStock(mug, stock, 20).orElseThrow();
    List<Callable<Integer>> buyers =
        IntStream.range(0, 100)
            .mapToObj(this::registerMember)
            .<Callable<Integer>>map(buyer -> () -> buy(buyer, "/unpaid-orders"))
            .toList();
    Map<Integer, Integer> statuses = new TreeMap<>();
    ExecutorService browsers = Executors.newFixedThreadPool(buyers.size());
    try {
      for (Future<Integer> response : browsers.invokeAll(buyers)) {
        statuses.merge(response.get(), 1, Integer::sum);
      }
    } finally {
      browsers.shutdown();
    }
    assertThat(statuses).isEqualTo(Map.of(200, 20, 422, 80));
    assertThat(count("SELECT COUNT(*) FROM ordering_order_item WHERE product_detail_id = ?"))
        .isEqualTo(20);
  }

  /**
   * Sends repeated orders from all customers concurrently, alongside read-only requests, and
   * asserts that every request succeeds.
   */
  private void orderConcurrently(String path) throws Exception {
    List<Member> customers = IntStream.range(0, CUSTOMERS).mapToObj(this::registerMember).toList();
    Map<String, Integer> responses = new TreeMap<>();
    ExecutorService browsers = Executors.newFixedThreadPool(CUSTOMERS + READERS);
    try {
      List<Callable<List<String>>> visits = new ArrayList<>();
      for (Member customer : customers) {
        visits.add(() -> repeat("order", () -> buy(customer, path)));
      }
      for (Member reader : customers.subList(0, READERS)) {
        visits.add(() -> repeat("page", () -> http.get("/members/" + reader.getId()).status()));
      }
      long begin = System.nanoTime();
      for (Future<List<String>> visit : browsers.invokeAll(visits)) {
        visit.get().forEach(response -> responses.merge(response, 1, Integer::sum));
      }
      Duration taken = Duration.ofNanos(System.nanoTime() - begin);
      assertThat(responses)
          .as("responses after %s", taken)
          .isEqualTo(
              Map.of(
                  "order 200",
                  CUSTOMERS * REQUESTS_PER_CLIENT,
                  "page 200",
                  READERS * REQUESTS_PER_CLIENT));
      assertThat(taken)
          .as("nobody has waited until the pool gave up")
          .isLessThan(Duration.ofMillis(pool.getConnectionTimeout()));
    } finally {
      browsers.shutdown();
    }
  }

  private static List<String> repeat(String what, IntSupplier request) {
    return IntStream.range(0, REQUESTS_PER_CLIENT)
        .mapToObj(i -> what + " " + request.getAsInt())
        .toList();
  }

  private void assertSold(long units) {
    assertThat(count("SELECT stock FROM ordering_product_details WHERE id = ?"))
        .isEqualTo(STOCK - units);
    assertThat(count("SELECT COUNT(*) FROM ordering_order_item WHERE product_detail_id = ?"))
        .isEqualTo(units);
    assertThat(engine.audit().drifts()).isEmpty();
  }

  private long count(String query) {
    return database.queryForObject(query, Long.class, mug.value());
  }

  @Test
  void concurrentClaimsExchangesAndCreditsKeepUnitsAndMoney() throws Exception {
    new AfterSalesScenario(engine, this::afterJpaQuery).run(CUSTOMERS);
  }

  @Test
  void heldOrdersShipOnceAndOnlyAfterTheirRelease() {
    new HoldsScenario(engine, this::afterJpaQuery).run(CUSTOMERS);
  }

  private void afterJpaQuery(Runnable work) {
    retries.byAnnotation(
        () -> {
          greetings.count(); // MySQL takes its snapshot here
          work.run();
        });
  }

  @Test
  void orderRollsBackWithItsTransaction() {
    Member ada = registerMember(1);
    assertThat(buy(ada, "/gifts?text=")).isEqualTo(500);
    assertSold(0);
    assertThat(buy(ada, "/gifts?text=Hello")).isEqualTo(200);
    assertSold(1);
  }

  @Test
  void latePaymentIsRefundedOnceWhenWebhookIsRepeated() throws Exception {
    List<Callable<OrderId>> customers = new ArrayList<>();
    for (int i = 0; i < CUSTOMERS; i++) {
      Member customer = registerMember(i);
      customers.add(() -> payTooLate(customer));
    }
    ExecutorService provider = Executors.newFixedThreadPool(CUSTOMERS);
    try {
      for (Future<OrderId> order : provider.invokeAll(customers)) {
        assertThat(engine.payments().pendingRefunds(order.get()))
            .extracting(PendingRefund::amount, PendingRefund::status)
            .containsExactly(tuple(Money.of(10), PendingRefund.Status.WAITING));
      }
    } finally {
      provider.shutdown();
    }
    assertThat(engine.audit().drifts()).isEmpty();
  }

  /**
   * Places and cancels an order, and then delivers the same payment webhook for it several times.
   */
  private OrderId payTooLate(Member customer) {
    Checkout cart = Checkout.by(UserId.of(customer.getAccount())).item(mug, 1);
    OrderId order = engine.orders().place(cart).orElseThrow().id();
    engine.orders().cancel(order).orElseThrow();
    String path = "/orders/%s/payments?reference=card-%s&amount=10".formatted(order, order);
    assertThat(repeat("report", () -> http.post(path, "", "{}").status()))
        .containsOnly("report 200");
    return order;
  }

  /** Returns whether the database allows writes in a read-only transaction. */
  boolean ignoresReadOnly() {
    return false;
  }

  @Test
  void checkoutThrowsWhenDatabaseEnforcesReadOnlyTransaction() {
    Member ada = registerMember(1);
    assertThat(buy(ada, "/orders-by-service")).isEqualTo(ignoresReadOnly() ? 200 : 500);
    assertSold(ignoresReadOnly() ? 1 : 0);
    if (!ignoresReadOnly()) {
      Checkout cart = Checkout.by(UserId.of(ada.getAccount())).item(mug, 1);
      assertThatThrownBy(() -> service.order(cart))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("@Transactional");
    }
  }

  @Test
  void applicationMapsRejectionToItsOwnError() {
    String cart = "[{\"optionId\": %s, \"quantity\": 1001}]".formatted(mug);

    var sent = http.post("/members/" + registerMember(1).getId() + "/orders", "", cart);

    assertThat(sent.response().body()).contains("SOLD_OUT", "1000 left");
  }

  @Test
  void couponThatCoversTheOrderNeedsNoPayment() {
    ShopFixtures shop = ShopFixtures.over(engine);
    User ada = shop.user("Ada", 100);
    IssuedCouponId coupon = shop.coupon(ada, 10).id();
    OrderId id = engine.orders().place(Checkout.by(ada.id()).item(mug, 1)).orElseThrow().id();

    transaction.executeWithoutResult(
        status -> {
          if (engine.orders().applyCoupon(id, coupon).orElseThrow().state()
              == OrderState.AWAITING_PAYMENT) {
            engine.orders().pay(id).orElseThrow();
          }
        });

    assertThat(engine.orders().find(id).map(Order::state)).contains(OrderState.AWAITING_SHIPMENT);
    assertThat(shop.balance(ada)).isEqualTo(100);
  }

  private OrderId paidOrder(int units) {
    Checkout cart = Checkout.by(UserId.of(registerMember(1).getAccount())).item(mug, units);
    return engine.orders().checkout(cart).orElseThrow().id();
  }

  private void shipOne(OrderId order, String key) {
    engine.orders().ship(order, NewShipment.of(mug, 1), key).orElseThrow();
  }

  @Test
  void concurrentShipmentsAllSucceedAtReadCommitted() throws Exception {
    assertAllShip((order, key) -> warehouse.ship(order, NewShipment.of(mug, 1), key));
  }

  /** A parcel loses at most one attempt to each other parcel, however slow the machine is. */
  @Test
  void concurrentShipmentsAllSucceedWithRetries() throws Exception {
    assertAllShip((order, key) -> retries.byAnnotation(() -> shipOne(order, key)));
  }

  private void assertAllShip(BiConsumer<OrderId, String> ship) throws Exception {
    OrderId order = paidOrder(20);
    CompletableFuture<?>[] all =
        IntStream.range(0, 20)
            .mapToObj(
                i ->
                    CompletableFuture.runAsync(
                        () -> ship.accept(order, order + "-" + i),
                        task -> new Thread(task).start()))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(all).get(1, TimeUnit.MINUTES);

    assertThat(engine.orders().details(order).orElseThrow().shipments()).hasSize(20);
  }

  @Test
  void staleSnapshotIsRetryableAndNamesTheIsolationLevel() {
    OrderId order = paidOrder(3);
    var snapshot = new TransactionTemplate(transaction.getTransactionManager());
    snapshot.setIsolationLevel(Connection.TRANSACTION_REPEATABLE_READ);

    assertThatThrownBy(
            () ->
                snapshot.executeWithoutResult(
                    status -> {
                      engine.orders().find(order).orElseThrow();
                      CompletableFuture.runAsync(() -> shipOne(order, "first")).join();
                      shipOne(order, "second");
                    }))
        .isInstanceOf(HostTransactionLostException.class)
        .hasCauseInstanceOf(ConcurrencyFailureException.class)
        .hasMessageContaining("Isolation.READ_COMMITTED");
  }

  @Test
  void brokenConnectionIsRetried() {
    OrderId order = paidOrder(3);
    var attempts = new AtomicInteger();

    retries.byAnnotation(
        () -> {
          if (attempts.incrementAndGet() == 1) {
            breakConnection(database);
          }
          shipOne(order, "parcel");
        });

    assertThat(attempts).hasValueGreaterThan(1);
    assertThat(engine.orders().details(order).orElseThrow().shipments()).hasSize(1);
  }

  @Test
  void connectionThatBreaksAtCommitIsRetried() {
    OrderId order = paidOrder(3);
    var attempts = new AtomicInteger();

    retries.byAnnotation(
        () -> {
          shipOne(order, "parcel-at-commit");
          if (attempts.incrementAndGet() == 1) {
            killSession(database);
          }
        });

    assertThat(attempts).hasValueGreaterThan(1);
    assertThat(engine.orders().details(order).orElseThrow().shipments()).hasSize(1);
  }

  /** Ends the current transaction's session. On a server, the driver does not notice it yet. */
  void killSession(JdbcTemplate database) {
    breakConnection(database);
  }

  /** Closes the physical connection of the current transaction. */
  static void breakConnection(JdbcTemplate database) {
    try {
      DataSourceUtils.getConnection(database.getDataSource()).unwrap(Connection.class).close();
      // HikariCP does not recognize a closed H2 connection.
      database
          .getDataSource()
          .unwrap(HikariDataSource.class)
          .getHikariPoolMXBean()
          .softEvictConnections();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void deadlockIsRetriedByRetryableAnnotation() throws Exception {
    assertRetried(retries::byAnnotation);
  }

  @Test
  void deadlockIsRetriedByRetryTemplate() throws Exception {
    assertRetried(retries::byTemplate);
  }

  /**
   * Causes a deadlock between two transactions that update two balances in opposite order, and
   * asserts that both succeed after a retry.
   */
  private void assertRetried(Consumer<Runnable> transactions) throws Exception {
    UserId ada = UserId.of(registerMember(1).getAccount());
    UserId bob = UserId.of(registerMember(2).getAccount());
    var firstLocksHeld = new CountDownLatch(2);
    var attempts = new AtomicInteger();
    CompletableFuture<?>[] both =
        Stream.of(List.of(ada, bob), List.of(bob, ada))
            .map(
                users ->
                    CompletableFuture.runAsync(
                        () ->
                            transactions.accept(
                                () -> {
                                  attempts.incrementAndGet();
                                  topUp(users.get(0));
                                  firstLocksHeld.countDown();
                                  await(firstLocksHeld);
                                  topUp(users.get(1));
                                }),
                        task -> new Thread(task).start()))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(both).get(1, TimeUnit.MINUTES);
    assertThat(attempts).hasValueGreaterThan(2);
    for (UserId user : List.of(ada, bob)) {
      assertThat(engine.balances().find(user).orElseThrow().amount()).isEqualTo(Money.of(1_002));
    }
  }

  private void topUp(UserId user) {
    engine.balances().topUp(user, Money.of(1)).orElseThrow();
  }

  private static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(1, TimeUnit.MINUTES)).isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
