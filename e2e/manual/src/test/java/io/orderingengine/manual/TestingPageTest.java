package io.orderingengine.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.examples.basket.BasketService;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.RaceResult;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.testing.Stall;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets of docs/testing.md that are not in {@code BasketServiceTest}. */
@ExtendWith(OrderingEngineExtension.class)
final class TestingPageTest {
  private final TestShop shop;
  private final User ada;
  private final ProductOption mug;
  private final BasketService service;

  TestingPageTest(TestShop shop) {
    this.shop = shop;
    ada = shop.user("Ada", 50_000);
    mug = shop.product("Mug", 4_000, 5);
    service = new BasketService(shop.engine());
  }

  @Test
  void shopCanBeOpenedWithoutJUnitExtension() {
    try (TestShop shop = TestShop.open()) {
      User ada = shop.user("Ada", 10_000);
      IssuedCoupon coupon = shop.coupon(ada, 500); // the discount
      assertEquals(ada.id(), coupon.userId());
    }
  }

  @Test
  void unpaidOrderExpiresWhenClockIsAdvanced() {
    // tag::clock[]
    Checkout cart = Checkout.by(ada.id()).item(mug.id(), 1);
    shop.engine().orders().place(cart).orElseThrow();
    shop.clock().advance(Duration.ofHours(1));
    assertEquals(1, shop.runMaintenance().expiredOrders());
    // end::clock[]
  }

  @Test
  void expiredCouponCanBeCreatedByRewindingClock() {
    Instant today = shop.clock().instant();
    shop.clock().set(today.minus(Duration.ofDays(30)));
    service.buy(ada, mug, "request-1").orElseThrow(); // an order placed 30 days ago
    NewCoupon forAWeek = NewCoupon.of(Money.of(500), 1).validFor(Duration.ofDays(7));
    IssuedCoupon expired = shop.coupon(ada, forAWeek);
    shop.clock().set(today);
    assertEquals(
        IssuedCouponStatus.EXPIRED,
        shop.engine().coupons().findIssued(expired.id()).orElseThrow().status());
  }

  @Test
  void injectedStoreFaultsReachTheService() {
    // tag::faults[]
    shop.store().loseAnswer(1); // the next commit succeeds, but its response is lost
    service.buy(ada, mug, "request-1").orElseThrow();
    assertEquals(4, shop.stock(mug)); // the service has tried again, and bought one

    shop.store().failCommit(2); // the second commit from now on writes nothing
    service.buy(ada, mug, "request-2").orElseThrow();
    assertThrows(StoreException.class, () -> service.buy(ada, mug, "request-3"));

    shop.store().goDown();
    assertThrows(StoreUnavailableException.class, () -> service.buy(ada, mug, "request-3"));
    shop.store().recover();
    // end::faults[]
  }

  @Test
  void stalledCheckoutIsRejectedAfterSaleIsStopped() {
    // tag::stall[]
    Stall stall = shop.store().stallCommit(1);
    var buying = CompletableFuture.supplyAsync(() -> service.buy(ada, mug, "request-1"));
    stall.awaitCall(); // the service has read the price, and is about to commit
    shop.engine().catalog().setForSale(mug.id(), false).orElseThrow();
    stall.release();
    assertFalse(buying.join().isAccepted());
    // end::stall[]
  }

  @Test
  void concurrentBuyersGetOnlyAvailableStock() {
    // tag::race[]
    RaceResult race = shop.race(100, buyer -> service.buy(buyer, mug, "request-1"));
    assertEquals(5, race.accepted());
    assertEquals(Map.of("OUT_OF_STOCK", 95), race.rejected());
    // end::race[]
  }

  @Test
  void concurrentUsersGetOnlyAvailableCoupons() {
    // tag::raceCoupons[]
    Coupons coupons = shop.engine().coupons();
    CouponId sale = coupons.create(NewCoupon.of(Money.of(500), 10)).orElseThrow().id();
    RaceResult claims = shop.raceCoupons(100, user -> coupons.issue(sale, user.id()).orElseThrow());
    assertEquals(Map.of("COUPON_SOLD_OUT", 90), claims.rejected());
    // end::raceCoupons[]
  }

  @Test
  void fixturesWorkWithApplicationEngine() {
    try (OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build()) {
      // tag::over[]
      ShopFixtures shop = ShopFixtures.over(engine);
      // end::over[]
      Outcome<Order> bought =
          new BasketService(engine)
              .buy(shop.user("Ada", 10_000), shop.product("Mug", 4_000, 5), "request-1");
      bought.orElseThrow();
    }
  }
}
