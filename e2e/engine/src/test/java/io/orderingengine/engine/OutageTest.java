package io.orderingengine.engine;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.contract.support.TestPayments;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a database outage that lasts longer than the query timeout. */
@Tag("everything")
class OutageTest {
  private static final Duration OUTAGE = Duration.ofMillis(2_100);
  private static final Duration UNPAID_FOR = Duration.ofMinutes(30);

  /** The maximum number of queries per command. The test makes each query fail in turn. */
  private static final int MAX_QUERIES = 3;

  /**
   * The API calls that query the database before they run their command. Each predicate makes one
   * call and returns whether it succeeded.
   */
  private static final Map<String, Predicate<Fixture>> CALLS =
      Map.ofEntries(
          Map.entry("pay", shop -> shop.engine.orders().pay(shop.placed).isAccepted()),
          Map.entry("pay as the user", Fixture::payAsUser),
          Map.entry(
              "record a payment",
              shop -> TestPayments.receive(shop.engine, shop.placed, "card 1", 10).isAccepted()),
          Map.entry("cancel", shop -> shop.engine.orders().cancel(shop.paid).isAccepted()),
          Map.entry(
              "cancel unpaid",
              shop -> shop.engine.orders().ifVersion(1).cancel(shop.placed).isAccepted()),
          Map.entry(
              "refund",
              shop -> shop.engine.orders().refundGoodwill(shop.paid, Money.of(1)).isAccepted()),
          Map.entry(
              "refund items",
              shop ->
                  shop.engine
                      .orders()
                      .grantRefund(
                          shop.paid,
                          NewRefund.empty().item(ReturnedItem.toStock(shop.mug.id(), 1)),
                          newKey())
                      .isAccepted()),
          Map.entry("ship", shop -> shop.engine.orders().ship(shop.paid).isAccepted()),
          Map.entry("expire", Fixture::expires),
          Map.entry(
              "rename a product",
              shop -> shop.engine.catalog().rename(shop.mug.productId(), "Cup").isAccepted()),
          Map.entry("stop a coupon", shop -> shop.engine.coupons().stop(shop.sale).isAccepted()),
          Map.entry("retry events", shop -> shop.engine.events().retryAll() > 0));

  private final ExecutorService callers = Executors.newCachedThreadPool();

  @AfterEach
  void endCallers() {
    callers.shutdownNow();
  }

  /** A store in which one query fails after a delay, as if a connection pool had timed out. */
  private static final class UnavailableStore extends ForwardingStore {
    private final AtomicInteger left = new AtomicInteger();

    UnavailableStore(OrderingStore store) {
      super(store);
    }

    void failQuery(int number) {
      left.set(number);
    }

    @Override
    public StoreQueries queries() {
      if (left.getAndDecrement() == 1) {
        CompletableFuture.runAsync(
                () -> {},
                CompletableFuture.delayedExecutor(OUTAGE.toMillis(), TimeUnit.MILLISECONDS))
            .join();
        throw new StoreUnavailableException("the database is away");
      }
      return super.queries();
    }
  }

  /** A shop with a paid order, an unpaid order and failed event deliveries. */
  private static final class Fixture implements AutoCloseable {
    final UnavailableStore store = new UnavailableStore(InMemoryStore.create());
    final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
    final OrderingEngine engine;
    final UserId ada;
    final ProductOption mug;
    final CouponId sale;
    final OrderId paid;
    final OrderId placed;

    Fixture(Grouping grouping) {
      engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(store)
              .clock(clock)
              .grouping(grouping)
              .unpaidOrdersExpireAfter(UNPAID_FOR)
              .events(true)
              .build();
      var shop = ShopFixtures.over(engine);
      ada = shop.user("Ada", 100).id();
      mug = shop.product("Mug", 10, 5);
      sale = engine.coupons().create(NewCoupon.of(Money.of(1), 2)).orElseThrow().id();
      engine.coupons().issue(sale, ada).orElseThrow();
      Checkout cart = Checkout.by(ada).item(mug.id(), 1);
      paid = engine.orders().checkout(cart).orElseThrow().id();
      placed = engine.orders().place(cart).orElseThrow().id();
      TestMaintenance.tryDeliverEvents(engine, Delivery.to(event -> refuse()));
    }

    @Override
    public void close() {
      engine.close();
    }

    private static void refuse() {
      throw new IllegalStateException("the other system is closed");
    }

    boolean payAsUser() {
      return engine.orders().forUser(ada).pay(placed).isAccepted();
    }

    boolean expires() {
      clock.advance(UNPAID_FOR);
      return TestMaintenance.expireOrders(engine) == 1;
    }
  }

  /** Runs all cases concurrently, because each case takes seconds. */
  @Test
  void commandSucceedsWhenDatabaseRecoversFromOutage() {
    Map<String, CompletableFuture<Boolean>> calls = new LinkedHashMap<>();
    for (Grouping grouping : List.of(Grouping.none(), Grouping.of(1, 100))) {
      for (int query = 1; query <= MAX_QUERIES; query++) {
        int failing = query;
        CALLS.forEach(
            (name, call) ->
                calls.put(
                    name + ", without query " + failing + ", " + grouping,
                    CompletableFuture.supplyAsync(() -> run(call, failing, grouping), callers)));
      }
    }
    assertThat(calls)
        .allSatisfy((name, call) -> assertThat(call.join()).as("succeeds: %s", name).isTrue());
  }

  private static boolean run(Predicate<Fixture> call, int failing, Grouping grouping) {
    try (var shop = new Fixture(grouping)) {
      shop.store.failQuery(failing);
      return call.test(shop);
    }
  }

  @Test
  void queriesFailDuringOutage() {
    try (var shop = new Fixture(Grouping.none())) {
      shop.store.failQuery(1);
      assertThatThrownBy(() -> shop.engine.orders().find(shop.paid))
          .isInstanceOf(StoreUnavailableException.class);
      shop.store.failQuery(1);
      assertThatThrownBy(() -> shop.engine.catalog().page(PageRequest.newestFirst(10)))
          .isInstanceOf(StoreUnavailableException.class);
    }
  }
}
