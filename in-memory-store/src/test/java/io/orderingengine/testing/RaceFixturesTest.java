package io.orderingengine.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks that the race fixtures detect each kind of error, and report it with the right message.
 */
@ExtendWith(OrderingEngineExtension.class)
final class RaceFixturesTest {
  private final TestShop shop;
  private final ProductOption mug;

  RaceFixturesTest(TestShop shop) {
    this.shop = shop;
    mug = shop.product("Mug", 1_000, 5);
  }

  private Outcome<Order> buy(User buyer) {
    return buy(shop, buyer, mug);
  }

  private static Outcome<Order> buy(ShopFixtures shop, User buyer, ProductOption mug) {
    return shop.engine().orders().checkout(Checkout.by(buyer.id()).item(mug.id(), 1));
  }

  private void assertRaceFails(String message, ServiceCall<Outcome<Order>> purchase) {
    assertThatExceptionOfType(AssertionError.class)
        .isThrownBy(() -> shop.race(2).run(purchase))
        .withMessageContaining(message);
  }

  @Test
  void noUnitIsSoldTwice() {
    RaceReport race = shop.race(100).run(this::buy);
    assertThat(race.accepted()).isEqualTo(5);
    assertThat(race.rejected()).isEqualTo(Map.of("OUT_OF_STOCK", 95));
    assertThat(shop.stock(mug)).isZero();
  }

  private static RaceReport raceForMugs(OrderingStore store) {
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      ShopFixtures shop = ShopFixtures.over(engine);
      ProductOption mug = shop.product("Mug", 1_000, 5);
      return shop.race(20).run(buyer -> buy(shop, buyer, mug));
    }
  }

  @Test
  void oversellingIsDetected() {
    assertThatExceptionOfType(AssertionError.class)
        .isThrownBy(() -> raceForMugs(new LostUpdateStore(InMemoryStore.create())))
        .withMessageMatching(
            "(?s)the store does not match the returned orders .*\n- stock of option \\d+ is \\d, but the other rows add up to .*");
    assertThat(raceForMugs(InMemoryStore.create()).accepted()).isEqualTo(5);
  }

  @Test
  void raceFailsWhenNoPurchaseReturnsTheStoredOrder() {
    assertRaceFails(
        "is stored, but no purchase returned it",
        buyer -> {
          buy(buyer).orElseThrow();
          return buy(buyer);
        });
  }

  @Test
  void raceFailsWhenPurchaseReturnsAnUnstoredOrder() {
    try (TestShop other = TestShop.open()) {
      ProductOption hat = other.product("Hat", 1_000, 5);
      User bob = other.user("Bob", 10_000);
      assertRaceFails("was returned, but is not stored", buyer -> buy(other, bob, hat));
    }
  }

  @Test
  void mismatchBetweenReturnedAndStoredOrderIsDetected() {
    assertRaceFails(
        ", but is stored as Order[", buyer -> buy(buyer).map(RaceFixturesTest::cheaper));
  }

  private static Order cheaper(Order order) {
    return new Order(
        order.id(),
        order.userId(),
        order.issuedCouponId(),
        order.status(),
        order.totalAmount(),
        order.discountAmount(),
        Money.of(1),
        order.externalId(),
        order.expiresAt(),
        order.version(),
        order.createdAt(),
        order.modifiedAt(),
        order.items(),
        order.payment(),
        order.shippedAt(),
        order.feeAmount(),
        order.balanceAmount(),
        order.otherRefunds(),
        order.toPay(),
        order.state(),
        order.refundedAmount(),
        order.heldFromBalance(),
        order.heldFromProviders(),
        order.holds(),
        order.termDays());
  }

  @Test
  void verificationPassesWhenOrderIsUpdatedAfterCheckout() {
    RaceReport race =
        shop.race(2)
            .run(
                buyer -> {
                  Outcome<Order> bought = buy(buyer);
                  shop.engine().orders().cancel(bought.orElseThrow().id()).orElseThrow();
                  return bought;
                });
    assertThat(race.accepted()).isEqualTo(2);
  }

  @Test
  void raceFailsWhenPurchaseThrows() {
    assertRaceFails(
        "2 of 2 purchases threw an exception, the first: java.lang.UnsupportedOperationException",
        buyer -> {
          throw new UnsupportedOperationException();
        });

    assertThatIllegalArgumentException().isThrownBy(() -> shop.race(0).run(this::buy));
  }

  @Test
  void raceFailsWhenPurchaseHangs() {
    var never = new CountDownLatch(1);
    var race =
        new PurchaseRace<>(
            List.of(shop.user("Ada", 0)),
            buyer -> {
              try {
                never.await();
                return buy(buyer);
              } catch (InterruptedException e) {
                throw new IllegalStateException(e);
              }
            });
    assertThatExceptionOfType(AssertionError.class)
        .isThrownBy(() -> race.run(Duration.ofMillis(1)))
        .withMessageStartingWith("1 of 1 purchases did not finish in time")
        .withStackTraceContaining("Ada is here");
  }

  private static final class SoldOutException extends Exception {
    private static final long serialVersionUID = 1;
  }

  @Test
  void expectedExceptionsAreCountedAsRejections() {
    RaceReport plain = shop.race(8).run(buyer -> buy(buyer).orElseThrow());
    assertThat(plain.values(Order.class)).hasSize(5);
    assertThat(plain.rejected()).isEqualTo(Map.of("OUT_OF_STOCK", 3));

    ServiceCall<Order> wrapping =
        buyer ->
            CompletableFuture.completedFuture(buy(buyer)).thenApply(Outcome::orElseThrow).get();
    assertThat(shop.race(2).run(wrapping).rejected()).isEqualTo(Map.of("OUT_OF_STOCK", 2));

    ServiceCall<Order> own = buyer -> buy(buyer).orElseThrow(reason -> new SoldOutException());
    assertThat(
            shop.race(2)
                .rejecting(SoldOutException.class, thrown -> "SOLD_OUT")
                .run(own)
                .rejected())
        .isEqualTo(Map.of("SOLD_OUT", 2));
    assertThatExceptionOfType(AssertionError.class)
        .isThrownBy(() -> shop.race(2).run(own))
        .withCauseInstanceOf(SoldOutException.class);
  }

  @Test
  void raceFailsWhenRejectedPurchaseStoresAnOrder() {
    var isFirst = new AtomicBoolean(true);
    ServiceCall<Order> service =
        buyer -> {
          Order order = buy(buyer).orElseThrow();
          if (isFirst.getAndSet(false)) {
            throw new SoldOutException();
          }
          return order;
        };
    assertThatExceptionOfType(AssertionError.class)
        .isThrownBy(
            () -> shop.race(2).rejecting(SoldOutException.class, thrown -> "SOLD_OUT").run(service))
        .withMessageContaining("is stored, but no purchase returned it");
  }

  private ServiceCall<IssuedCoupon> claim(long quantity) {
    Coupons coupons = shop.engine().coupons();
    CouponId id = coupons.create(NewCoupon.of(Money.of(5), quantity)).orElseThrow().id();
    return user -> coupons.issue(id, user.id()).orElseThrow();
  }

  @Test
  void couponQuantityIsNeverExceeded() {
    RaceReport race = shop.race(20).run(claim(3));
    assertThat(race.values(IssuedCoupon.class)).hasSize(3);
    assertThat(race).hasToString("3 accepted, rejected: {COUPON_SOLD_OUT=17}");
  }

  @Test
  void mismatchBetweenReturnedAndStoredCouponsIsDetected() {
    ServiceCall<IssuedCoupon> claim = claim(2);
    ServiceCall<IssuedCoupon> service = user -> withUnknownId(claim.call(user));
    assertThatExceptionOfType(AssertionError.class)
        .isThrownBy(() -> shop.race(2).run(service))
        .withMessageContainingAll("more than once", "is not stored", "no call returned it");
  }

  private static IssuedCoupon withUnknownId(IssuedCoupon coupon) {
    return new IssuedCoupon(
        IssuedCouponId.of(987_654_321),
        coupon.userId(),
        coupon.couponId(),
        coupon.status(),
        coupon.usedAt(),
        coupon.expiresAt(),
        coupon.createdAt(),
        coupon.name(),
        coupon.terms());
  }
}
