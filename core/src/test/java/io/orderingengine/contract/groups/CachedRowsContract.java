package io.orderingengine.contract.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.GuardSkippingStore;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.order.OrderItem;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Tests that an engine does not act on stale rows in its cache after another process has changed
 * prices, names, availability or coupons. The engine has a single caller.
 */
abstract class CachedRowsContract extends StoreContract {
  private static final int ORDERS = 50;
  private static final String CURRENT_PRICE = "the current price";
  private static final String CURRENT_NAME = "the current name";
  private static final String STOPPED = "the use of a stopped coupon";

  private OrderingEngine cachingEngine(OrderingStore cachedStore) {
    return cachingEngine(cachedStore, Duration.ofSeconds(10));
  }

  private OrderingEngine cachingEngine(OrderingStore cachedStore, Duration timeout) {
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(cachedStore)
        .grouping(Grouping.of(2, 1_000))
        .clock(clock)
        .events(true)
        .bestSellers(true)
        .commandTimeout(timeout)
        .build();
  }

  /**
   * Buys through a caching engine, while the base class's engine acts as another process and
   * changes the price.
   */
  private void buyWhilePricesChange(OrderingStore cachedStore) {
    UserId ada = user(1_000_000);
    ProductOptionId red = option(1, 1_000);
    try (OrderingEngine buying = cachingEngine(cachedStore)) {
      for (int i = 0; i < ORDERS; i++) {
        Money price = Money.of(1 + i % 7);
        engine.catalog().changePrice(red, price).orElseThrow();
        assertThat(buying.orders().checkout(cart(ada, red, 1)).orElseThrow().paymentAmount())
            .as(CURRENT_PRICE)
            .isEqualTo(price);
      }
    }
  }

  @Test
  void checkoutUsesCurrentPriceDespiteCachedRow() {
    buyWhilePricesChange(fixture.open());
  }

  @Test
  void detectsStoreThatSkipsOptimisticCheckOnPrice() {
    assertThatThrownBy(() -> buyWhilePricesChange(skippingGuardOf("price")))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(CURRENT_PRICE);
  }

  /**
   * The cached stock does not reflect the other process's sale, so {@code setStock} must not
   * calculate its adjustment from the cache.
   */
  @Test
  void settingStockIgnoresStaleCachedRow() {
    ProductOptionId red = option(1, 10);
    UserId ada = user(10);
    try (OrderingEngine counting = cachingEngine(fixture.open())) {
      counting.orders().checkout(cart(ada, red, 1)).orElseThrow();
      engine.orders().checkout(cart(ada, red, 4)).orElseThrow();
      assertThat(counting.catalog().compareAndSetStock(red, 5, 12).orElseThrow().stock())
          .isEqualTo(12);
    }
    assertThat(stock(red)).isEqualTo(12);
  }

  private void buyAfterARename(OrderingStore cachedStore) {
    UserId ada = user(10);
    ProductOptionId red = option(1, 10);
    ProductId mug = engine.catalog().findOption(red).orElseThrow().productId();
    try (OrderingEngine buying = cachingEngine(cachedStore)) {
      buying.orders().checkout(cart(ada, red, 1)).orElseThrow();
      engine.catalog().rename(mug, "Cup").orElseThrow();
      assertThat(buying.orders().checkout(cart(ada, red, 1)).orElseThrow().items())
          .as(CURRENT_NAME)
          .extracting(OrderItem::name)
          .containsExactly("Acme Cup, red");
    }
  }

  private void useAStoppedCoupon(OrderingStore cachedStore) {
    UserId ada = user(10);
    ProductOptionId red = option(1, 10);
    CouponId coupon = coupon(1, 1);
    try (OrderingEngine buying = cachingEngine(cachedStore)) {
      buying.orders().checkout(cart(ada, red, 1)).orElseThrow();
      IssuedCouponId mine = buying.coupons().issue(coupon, ada).orElseThrow().id();
      engine.coupons().stop(coupon).orElseThrow();
      assertThat(buying.orders().checkout(cart(ada, red, 1).coupon(mine)))
          .as(STOPPED)
          .isEqualTo(Outcome.rejected(new CouponExpired(mine, START)));
    }
  }

  @Test
  void checkoutDoesNotUseStaleProductNameOrStoppedCoupon() {
    buyAfterARename(fixture.open());
    useAStoppedCoupon(fixture.open());
  }

  @Test
  void detectsStoreThatSkipsOptimisticCheckOnNameOrCouponExpiry() {
    assertThatThrownBy(() -> buyAfterARename(skippingGuardOf("item_name")))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(CURRENT_NAME);
    assertThatThrownBy(() -> useAStoppedCoupon(skippingGuardOf("expired_at")))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(STOPPED);
  }

  private OrderingStore skippingGuardOf(String column) {
    return new GuardSkippingStore(
        fixture.open(), guarded -> guarded.column().name().equals(column));
  }

  @Test
  void checkoutIsValidatedAgainstCurrentDataDespiteCachedRows() {
    UserId ada = user(10);
    ProductOptionId red = option(1, 5);
    try (OrderingEngine buying = cachingEngine(fixture.open())) {
      buying.orders().checkout(cart(ada, red, 1), "cart").orElseThrow();
      assertThat(buying.orders().checkout(cart(ada, red, 1), "cart").orElseThrow().version())
          .as("the same order again")
          .isEqualTo(1);
      assertThat(stock(red)).isEqualTo(4);

      engine.catalog().setForSale(red, false).orElseThrow();
      assertThat(buying.orders().checkout(cart(ada, red, 1)))
          .isEqualTo(Outcome.rejected(new NotForSale(red)));
      engine.catalog().setForSale(red, true).orElseThrow();

      IssuedCouponId coupon = buying.coupons().issue(coupon(1, 1), ada).orElseThrow().id();
      engine.orders().checkout(cart(ada, red, 1).coupon(coupon)).orElseThrow();
      assertThat(buying.orders().checkout(cart(ada, red, 1).coupon(coupon)))
          .isEqualTo(Outcome.rejected(new CouponAlreadyUsed(coupon)));

      engine.balances().withdraw(ada, Money.of(9)).orElseThrow();
      assertThat(buying.orders().checkout(cart(ada, red, 1)).rejection().orElseThrow().code())
          .isEqualTo("INSUFFICIENT_BALANCE");
    }
    assertThat(balance(ada)).isZero();
  }

  /** A store that counts the reads made for commands, and can simulate an outage on commit. */
  private static final class CountingStore extends ForwardingStore {
    final AtomicInteger reads = new AtomicInteger();
    private volatile boolean isUnavailable;

    CountingStore(OrderingStore store) {
      super(store);
    }

    @Override
    public Rows read(RowKeys keys) {
      reads.incrementAndGet();
      return super.read(keys);
    }

    @Override
    public void commit(Changes changes) {
      if (isUnavailable) {
        throw new StoreUnavailableException("away");
      }
      super.commit(changes);
    }
  }

  @Test
  void checkoutDoesNotReadStoreWhenRowsAreCached() {
    UserId ada = user(100);
    ProductOptionId red = option(1, 50);
    var counting = new CountingStore(fixture.open());
    try (OrderingEngine buying = cachingEngine(counting)) {
      buying.orders().checkout(cart(ada, red, 1)).orElseThrow();
      int first = counting.reads.get();
      for (int i = 0; i < 10; i++) {
        buying.orders().checkout(cart(ada, red, 1), "cart-" + i).orElseThrow();
      }
      assertThat(counting.reads.get() - first).as("reads for ten more orders").isZero();
    }
    assertThat(stock(red)).isEqualTo(39);
  }

  @Test
  void checkoutDoesNotReadStoreAfterProductAndCouponsWereViewed() {
    UserId ada = user(100);
    ProductOptionId red = option(1, 50);
    ProductId mug = engine.catalog().findOption(red).orElseThrow().productId();
    IssuedCouponId coupon = engine.coupons().issue(coupon(1, 1), ada).orElseThrow().id();
    var counting = new CountingStore(fixture.open());
    try (OrderingEngine buying = cachingEngine(counting)) {
      assertThat(buying.catalog().find(mug)).isPresent();
      assertThat(buying.coupons().page(PageRequest.newestFirst(10)).items()).hasSize(1);
      assertThat(buying.coupons().issuedTo(ada, PageRequest.newestFirst(10)).items()).hasSize(1);
      buying.orders().checkout(cart(ada, red, 2).coupon(coupon)).orElseThrow();
    }
    assertThat(counting.reads).as("reads for the order").hasValue(0);
    assertThat(balance(ada)).isEqualTo(99);
  }

  @Test
  void cacheIsBypassedAfterStoreFailure() {
    UserId ada = user(100);
    ProductOptionId red = option(1, 50);
    var counting = new CountingStore(fixture.open());
    try (OrderingEngine buying = cachingEngine(counting, Duration.ofSeconds(1))) {
      buying.orders().checkout(cart(ada, red, 1)).orElseThrow();
      counting.isUnavailable = true;
      assertThatThrownBy(() -> buying.orders().checkout(cart(ada, red, 1)))
          .isInstanceOf(StoreUnavailableException.class);
      counting.isUnavailable = false;
      int before = counting.reads.get();
      buying.orders().checkout(cart(ada, red, 1)).orElseThrow();
      assertThat(counting.reads.get() - before).as("reads after the failure").isOne();
    }
    assertThat(stock(red)).isEqualTo(48);
  }
}
