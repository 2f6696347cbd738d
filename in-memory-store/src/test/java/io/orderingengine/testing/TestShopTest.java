package io.orderingengine.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class TestShopTest {
  @Test
  void fixturesAreReadyForCheckout() {
    try (TestShop shop = TestShop.open()) {
      User ada = shop.user("Ada", 10_000);
      ProductOption mug = shop.product("Mug", 4_000, 5);
      IssuedCoupon coupon = shop.coupon(ada, 500);
      Checkout cart = Checkout.by(ada.id()).item(mug.id(), 2).coupon(coupon.id());
      Order order = shop.engine().orders().checkout(cart).orElseThrow();
      assertThat(order.paymentAmount()).isEqualTo(Money.of(7_500));
      assertThat(shop.balance(ada)).isEqualTo(2_500);
      assertThat(shop.stock(mug)).isEqualTo(3);
    }
  }

  @Test
  void cardPaysWhatTheBalanceLeaves() {
    try (TestShop shop = TestShop.open()) {
      User ada = shop.user("Ada", 5_000);
      Checkout cart =
          Checkout.by(ada.id()).item(shop.product("Mug", 4_000, 5).id(), 1).addFee(Money.of(300));
      OrderId id =
          shop.engine().orders().place(cart.fromBalance(Money.of(1_000))).orElseThrow().id();
      Order paid = shop.payByCard(id);
      assertThat(paid.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
      assertThat(paid.heldFromProviders()).isEqualTo(Money.of(3_300));
      assertThat(shop.balance(ada)).isEqualTo(4_000);
      assertThatIllegalStateException()
          .isThrownBy(() -> shop.payByCard(id))
          .withMessageContaining("awaits payment");
    }
  }

  @Test
  void timeAdvancesOnlyWhenClockIsMoved() {
    try (TestShop shop = TestShop.open()) {
      User ada = shop.user("Ada", 0);
      Checkout cart = Checkout.by(ada.id()).item(shop.product("Mug", 4_000, 5).id(), 1);
      Order order = shop.engine().orders().place(cart).orElseThrow();
      assertThat(order.createdAt()).isEqualTo(TestShop.START);
      assertThat(TestMaintenance.expireOrders(shop.engine())).isZero();
      shop.clock().advance(Duration.ofHours(1));
      assertThat(TestMaintenance.expireOrders(shop.engine())).isEqualTo(1);
      assertThat(shop.engine().orders().find(order.id()).orElseThrow().status())
          .isEqualTo(OrderStatus.CANCELLED);
    }
  }

  @Test
  void clockInAnotherZoneFollowsOriginalClock() {
    SettableClock clock = SettableClock.at(TestShop.START);
    SettableClock inSeoul = clock.withZone(ZoneId.of("Asia/Seoul"));
    clock.set(TestShop.START.plusSeconds(60));
    assertThat(inSeoul).hasToString("SettableClock[2025-01-01T21:01+09:00[Asia/Seoul]]");
  }

  @Test
  void eventsAndBestSellersAreEnabledByDefault() throws InterruptedException {
    try (TestShop shop = TestShop.open()) {
      ProductOption mug = shop.product("Mug", 4_000, 5);
      Checkout cart = Checkout.by(shop.user("Ada", 10_000).id()).item(mug.id(), 2);
      shop.engine().orders().checkout(cart).orElseThrow();
      List<OrderingEvent> events = new CopyOnWriteArrayList<>();
      TestMaintenance.deliverEvents(shop.engine(), Delivery.to(events::add));
      assertThat(events).isNotEmpty();
      assertThat(shop.engine().catalog().bestSellers(Duration.ofDays(1), 5))
          .extracting(BestSeller::units)
          .containsExactly(2L);
    }
  }

  @Test
  void customSettingsAreApplied() {
    try (TestShop shop =
        TestShop.open(engine -> engine.unpaidOrdersExpireAfter(Duration.ofDays(3)))) {
      Checkout cart = Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 5, 5).id(), 1);
      Order order = shop.engine().orders().place(cart).orElseThrow();
      assertThat(order.createdAt()).isEqualTo(TestShop.START);
      assertThat(order.expiresAt()).isEqualTo(TestShop.START.plus(Duration.ofDays(3)));
    }
  }

  @Test
  void closedShopRejectsCalls() {
    TestShop shop = TestShop.open();
    shop.close();
    assertThatIllegalStateException().isThrownBy(() -> shop.user("Ada", 0));
  }

  @Test
  void fixturesWorkWithApplicationEngine() {
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(InMemoryStore.create()).build()) {
      ShopFixtures shop = ShopFixtures.over(engine);
      ProductOption mug = shop.product("Mug", 4_000, 5);
      RaceReport race =
          shop.race(8)
              .run(buyer -> engine.orders().checkout(Checkout.by(buyer.id()).item(mug.id(), 1)));
      assertThat(race).hasToString("5 accepted, rejected: {OUT_OF_STOCK=3}");
    }
  }

  @Test
  void ownStoreOrClockIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestShop.open(builder -> builder.store(InMemoryStore.create())))
        .withMessageContaining("ShopFixtures.over");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestShop.open(builder -> builder.clock(Clock.systemUTC())))
        .withMessageContaining("shop.clock()");
  }
}
