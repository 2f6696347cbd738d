package io.orderingengine.jdbi.joined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.Events;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;

/**
 * Tests administrative calls that change many rows inside the application's transaction. They must
 * also change rows that are newer than the transaction's snapshot.
 */
class JoinedAdminCallsTest {
  private TransactionalShopFixture shop;

  @AfterEach
  void close() {
    shop.close();
  }

  private Checkout cartWithCoupon(CouponId coupon) {
    UserId user = shop.user(100);
    IssuedCouponId issued = shop.otherProcess.coupons().issue(coupon, user).orElseThrow().id();
    return Checkout.by(user).item(shop.option(1).id(), 1).coupon(issued);
  }

  /**
   * The other process has the coupon in its row cache, so its checkout does not start with a fresh
   * read.
   */
  @OnEachDatabase
  void stoppingCouponAlsoExpiresCouponsIssuedAfterSnapshot(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    CouponId coupon = shop.coupon(5);
    List<Checkout> carts = new ArrayList<>(List.of(cartWithCoupon(coupon)));
    shop.after(
        () -> carts.add(cartWithCoupon(coupon)),
        () -> shop.engine.coupons().stop(coupon).orElseThrow());
    Instant end = shop.otherProcess.coupons().find(coupon).orElseThrow().usableUntil();
    assertThat(shop.rows(Table.ISSUED_COUPONS))
        .extracting(IssuedCouponRow::expiredAt)
        .containsExactly(end, end);
    for (Checkout cart : carts) {
      assertThat(shop.otherProcess.orders().checkout(cart).rejection())
          .containsInstanceOf(CouponExpired.class);
    }
  }

  @OnEachDatabase
  void checkoutIsRejectedIfCouponIsStoppedConcurrently(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    CouponId coupon = shop.coupon(5);
    Checkout cached = cartWithCoupon(coupon);
    Checkout joined = cartWithCoupon(coupon);
    List<CompletableFuture<Outcome<Order>>> orders =
        shop.inTransaction(
            () -> {
              shop.engine.coupons().stop(coupon).orElseThrow();
              List<CompletableFuture<Outcome<Order>>> waiting =
                  List.of(
                      shop.otherProcess.orders().checkoutAsync(cached).toCompletableFuture(),
                      shop.concurrently(() -> shop.engine.orders().checkout(joined)));
              assertThatThrownBy(() -> waiting.get(1).get(300, TimeUnit.MILLISECONDS))
                  .isInstanceOf(TimeoutException.class);
              return waiting;
            });
    assertThat(orders)
        .allSatisfy(
            order -> assertThat(order.join().rejection()).containsInstanceOf(CouponExpired.class));
  }

  @OnEachDatabase
  void adminChangesAreUndoneByRollback(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    CouponId coupon = shop.coupon(5);
    Checkout cart = cartWithCoupon(coupon);
    ProductOption mug = shop.option(1);
    assertThatThrownBy(
            () ->
                shop.inTransaction(
                    () -> {
                      shop.engine.coupons().stop(coupon).orElseThrow();
                      shop.engine.catalog().rename(mug.productId(), "Cup").orElseThrow();
                      throw new IllegalStateException("the application fails");
                    }))
        .hasMessage("the application fails");
    assertThat(shop.engine.orders().checkout(cart).rejection()).isEmpty();
    assertThat(shop.rows(Table.PRODUCT_OPTIONS))
        .extracting(ProductOptionRow::itemName)
        .containsOnly("Acme Mug, red");
  }

  @OnEachDatabase
  void failedDeliveriesCanBeRetried(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    shop.engine.balances().topUp(shop.user(0), Money.of(1)).orElseThrow();
    Events events = shop.engine.events();
    TestMaintenance.tryDeliverEvents(
        shop.engine,
        Delivery.to(
            event -> {
              throw new IllegalStateException("the broker is down");
            }));
    DelayedEvents failed = events.delayed(PageRequest.oldestFirst(1)).items().get(0);
    assertThat(shop.inTransaction(() -> events.retry(failed))).isTrue();
    assertThat(shop.inTransaction(events::retryAll)).isEqualTo(1);
    assertThat(TestMaintenance.deliverEvents(shop.engine, Delivery.to(event -> {}))).isPositive();
  }

  @OnEachDatabase
  void postponingCouponEndExtendsIssuedCoupons(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    Instant end = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofDays(1));
    NewCoupon campaign = NewCoupon.of(Money.of(10), 5).usableUntil(end);
    CouponId coupon = shop.otherProcess.coupons().create(campaign).orElseThrow().id();
    cartWithCoupon(coupon);
    Instant later = end.plus(Duration.ofDays(7));
    shop.after(
        () -> cartWithCoupon(coupon),
        () -> shop.engine.coupons().changeEnd(coupon, later).orElseThrow());
    assertThat(shop.rows(Table.ISSUED_COUPONS))
        .extracting(IssuedCouponRow::expiredAt)
        .containsExactly(later, later);
  }

  @OnEachDatabase
  void renamingProductAlsoUpdatesOptionsAddedAfterSnapshot(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    ProductOption red = shop.option(1);
    NewProductOption blue = NewProductOption.of("blue", Money.of(100), 1);
    Product renamed =
        shop.after(
            () -> shop.otherProcess.catalog().addOption(red.productId(), blue).orElseThrow(),
            () -> {
              shop.engine.catalog().rename(red.productId(), "Cup").orElseThrow();
              return shop.engine.catalog().changeBrand(red.productId(), "Zenith").orElseThrow();
            });
    assertThat(renamed.options()).hasSize(2);
    assertThat(shop.rows(Table.PRODUCT_OPTIONS))
        .extracting(ProductOptionRow::itemName)
        .containsExactly("Zenith Cup, red", "Zenith Cup, blue");
  }
}
