package io.orderingengine.jdbi.pool;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that slow queries delay no command. A slow call's statements block until the test ends. */
@Tag("everything")
class SearchBurstTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final int POOL_SIZE = 10;
  private static final int SHARE = 3;
  private static final ProductQuery MUGS = ProductQuery.all().containing("mug");

  private final TestDatabase database = DatabaseKind.POSTGRESQL.take();
  private final List<Thread> slowThreads = new CopyOnWriteArrayList<>();
  private final Set<String> slowStatements = ConcurrentHashMap.newKeySet();
  private final List<Future<?>> slowCalls = new ArrayList<>();
  private final List<Connection> borrowed = new ArrayList<>();
  private final AtomicInteger blocked = new AtomicInteger();
  private final CountDownLatch end = new CountDownLatch(1);

  @SuppressWarnings("ThreadLocalUsage") // each test has its own pool
  private final ThreadLocal<Connection> transaction = new ThreadLocal<>();

  private final HikariDataSource pool = new HikariDataSource();
  private MugShopFixture shop;

  @BeforeEach
  void configurePool() {
    pool.setMaximumPoolSize(POOL_SIZE);
    pool.setDataSource(
        JdbcProxy.statements(
            database.unpooled(),
            (sql, proceed) -> {
              if (isSlow(sql)) {
                blocked.incrementAndGet();
                end.await();
              }
              return proceed.call();
            }));
  }

  /** The first slow callers read on their own threads, and later ones on the engine's threads. */
  private boolean isSlow(String sql) {
    if (slowThreads.contains(Thread.currentThread()) && sql.contains(database.prefix())) {
      slowStatements.add(sql);
    }
    return slowStatements.contains(sql) && transaction.get() == null;
  }

  @AfterEach
  void finishSlowCalls() throws SQLException {
    long escaped = slowCalls.stream().filter(Future::isDone).count();
    end.countDown();
    for (Connection connection : borrowed) {
      connection.close();
    }
    try (database;
        pool;
        MugShopFixture closed = shop) {
      slowCalls.forEach(call -> assertThat(call).succeedsWithin(LIMIT));
      assertThat(escaped).as("slow calls that were not blocked").isZero();
      assertThat(closed.engine.catalog().search(MUGS).total()).isOne();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void searchesLeaveMostOfThePoolToOtherCalls(boolean hasReserve) {
    shop = new MugShopFixture(store().reserveConnections(hasReserve).build());

    PageRequest page = PageRequest.newestFirst(1);
    startSlow(SHARE, () -> shop.engine.catalog().search(MUGS));
    awaitBlocked(SHARE);
    startSlow(POOL_SIZE, () -> shop.engine.catalog().search(MUGS));
    startSlow(1, () -> shop.engine.users().search("ada", 1));

    assertThat(start(this::replaceAndPay)).succeedsWithin(LIMIT);
    assertThat(start(() -> shop.engine.catalog().setStockOnHand(shop.mug, 50).orElseThrow()))
        .succeedsWithin(LIMIT);
    assertThat(start(() -> shop.engine.orders().page(OrderQuery.all().withOption(shop.mug), page)))
        .succeedsWithin(LIMIT);
    assertThat(start(() -> shop.engine.catalog().stockLevel(shop.mug))).succeedsWithin(LIMIT);
    assertThat(start(() -> shop.engine.reports().openWork())).succeedsWithin(LIMIT);
    assertThat(start(this::totals)).succeedsWithin(LIMIT);
    assertThat(start(() -> inTransaction(() -> shop.buy().orElseThrow()))).succeedsWithin(LIMIT);
    assertThat(start(() -> inTransaction(() -> shop.engine.catalog().search(MUGS))))
        .succeedsWithin(LIMIT);
    assertThat(blocked).hasValue(SHARE);
  }

  @Test
  void onePageOfNamedProductsDoesNotWaitForSearches() {
    shop = new MugShopFixture(store().build());
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(shop.store).bestSellers(true).build()) {
      ProductQuery named =
          ProductQuery.all().among(List.of(sell(engine, "Cup"), sell(engine, "Jug")));
      startSlow(SHARE, () -> shop.engine.catalog().search(MUGS));
      awaitBlocked(SHARE);
      startSlow(1, () -> shop.engine.catalog().search(named.page(1, 1)));
      startSlow(1, () -> shop.engine.catalog().search(named.containing("cup")));

      assertThat(start(() -> shop.engine.catalog().search(named.page(1, 2)).products().size()))
          .succeedsWithin(LIMIT)
          .isEqualTo(2);
      assertThat(start(() -> engine.catalog().bestSellers(Duration.ofDays(1), 10).size()))
          .succeedsWithin(LIMIT)
          .isEqualTo(2);
      assertThat(blocked).hasValue(SHARE);
    }
  }

  private ProductId sell(OrderingEngine engine, String name) {
    Product product =
        engine
            .catalog()
            .add(NewProduct.of("Acme", name).option("red", Money.of(1), 1))
            .orElseThrow();
    engine
        .orders()
        .checkout(Checkout.by(shop.user).item(product.options().get(0).id(), 1))
        .orElseThrow();
    return product.id();
  }

  @ParameterizedTest
  @CsvSource({"5, 2", "10, 3"})
  void reportsNeverTakeTheTurnOfASearch(int poolSize, int sums) {
    pool.setMaximumPoolSize(poolSize);
    shop = new MugShopFixture(store().build());
    startSlow(POOL_SIZE, this::totals);
    awaitBlocked(sums);

    assertThat(start(() -> shop.engine.catalog().search(MUGS))).succeedsWithin(LIMIT);
    assertThat(start(() -> shop.engine.reports().openWork())).succeedsWithin(LIMIT);
    assertThat(blocked).hasValue(sums);
  }

  private Object totals() {
    return shop.engine.reports().totals(LocalDate.EPOCH, LocalDate.EPOCH, ZoneOffset.UTC);
  }

  /** With open-in-view, web requests hold every connection except the reserve. */
  @Test
  void commandsDoNotWaitForQueriesWhileThePoolIsExhausted() throws SQLException {
    shop = new MugShopFixture(store().build());
    MugShopFixture restarted = shop.withEmptyRowCache(); // its first command also reserves ids
    borrow(POOL_SIZE - 2);
    startSlow(5, () -> shop.engine.catalog().search(MUGS));
    startSlow(5, () -> shop.engine.users().find(shop.user));
    shop = restarted;

    assertThat(start(this::replaceAndPay)).succeedsWithin(LIMIT);
  }

  @Test
  void searchOfAnotherStoreOnThePoolTimesOutWaitingForItsTurn() {
    shop = new MugShopFixture(store().build());
    startSlow(SHARE, () -> shop.engine.catalog().search(MUGS));
    awaitBlocked(SHARE);
    try (OrderingStore other = store().answerTimeout(Duration.ofSeconds(1)).build()) {
      assertThatThrownBy(() -> other.queries().searchProducts(MUGS))
          .isInstanceOf(StoreTimeoutException.class)
          .hasMessageContaining("3 searches");
    }
  }

  @Test
  void shareFollowsTheSizeOfThePool() {
    shop = new MugShopFixture(store().build());
    assertThat(shop.engine.catalog().search(MUGS).total()).isOne();
    pool.setMaximumPoolSize(6);
    startSlow(POOL_SIZE, () -> shop.engine.catalog().search(MUGS));
    awaitBlocked(2);

    assertThat(start(this::replaceAndPay)).succeedsWithin(LIMIT);
    assertThat(blocked).hasValue(2);
  }

  @Test
  void commandTimeoutCoversTheWaitForALookupsConnection() throws SQLException {
    shop = new MugShopFixture(store().build());
    OrderId order = shop.buy().orElseThrow().id();
    borrow(POOL_SIZE - 2);
    startSlow(2, () -> shop.store.read(RowKeys.builder().row(Table.USERS, 1).build()));
    awaitBlocked(2);

    assertCancellationTimesOut(order, StoreUnavailableException.class);
  }

  @Test
  void commandTimeoutCoversALookupThatTheDatabaseDelays() throws SQLException {
    shop = new MugShopFixture(store().build());
    OrderId order = shop.buy().orElseThrow().id();
    borrow(1);
    borrowed.get(0).setAutoCommit(false);
    try (Statement lock = borrowed.get(0).createStatement()) {
      lock.execute("LOCK TABLE " + database.prefix() + Table.ORDER_ITEMS.name());
    }

    assertCancellationTimesOut(order, StoreTimeoutException.class);
  }

  private void assertCancellationTimesOut(OrderId order, Class<? extends StoreException> failure) {
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(shop.store)
            .commandTimeout(Duration.ofMillis(200))
            .build()) {
      assertThat(start(() -> engine.orders().cancel(order)))
          .failsWithin(LIMIT)
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(failure);
    }
  }

  private JdbiStoreBuilder store() {
    return database
        .store(pool)
        .answerTimeout(Duration.ofMinutes(2))
        .joining(tracking(transaction::get));
  }

  /** Runs commands with lookups: a coupon for products, a replacement, its replay and a payment. */
  private Order replaceAndPay() {
    OrderingEngine engine = shop.engine;
    Product plate =
        engine
            .catalog()
            .add(NewProduct.of("Acme", "Plate").option("red", Money.of(100), 5))
            .orElseThrow();
    CouponId code =
        engine
            .coupons()
            .create(NewCoupon.of(Money.of(10), 5).forProducts(List.of(plate.id())))
            .orElseThrow()
            .id();
    Checkout cart = Checkout.by(shop.user).item(plate.options().get(0).id(), 1).claimCoupon(code);
    OrderId first = engine.orders().place(cart).orElseThrow().id();
    Order second = engine.orders().place(cart.replacing(first), "key").orElseThrow();
    assertThat(engine.orders().place(cart.replacing(first), "key").orElseThrow()).isEqualTo(second);
    return engine
        .payments()
        .record(second.id(), PaymentEvent.received("pi_1", Money.of(90)))
        .orElseThrow();
  }

  private Object inTransaction(Callable<?> call) throws Exception {
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      transaction.set(connection);
      return call.call();
    }
  }

  private void borrow(int connections) throws SQLException {
    while (borrowed.size() < connections) {
      borrowed.add(pool.getConnection());
    }
  }

  private static Future<?> start(Callable<?> call) {
    var task = new FutureTask<>(call);
    new Thread(task).start();
    return task;
  }

  private void startSlow(int threads, Callable<?> call) {
    for (int i = 0; i < threads; i++) {
      var task = new FutureTask<>(call);
      var thread = new Thread(task);
      slowCalls.add(task);
      slowThreads.add(thread);
      thread.start();
      Waits.await("the call waits").until(() -> thread.getState() != Thread.State.RUNNABLE);
    }
  }

  private void awaitBlocked(int statements) {
    Waits.await("the statements are blocked").until(() -> blocked.get() >= statements);
  }
}
