package io.orderingengine.manual.guide;

import static io.orderingengine.testing.OutcomeAssert.assertThatOutcome;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.examples.basket.BasketService;
import io.orderingengine.exception.ShopOverloadedException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.RaceReport;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.testing.Stall;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets of docs/guide/testing.md that are not in {@code BasketServiceTest}. */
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
  void orderWithOpenPaymentExpiresThroughTheCloser() {
    // tag::closer[]
    PaymentCloser neverPaid = request -> CloseResult.cancelled();
    try (TestShop shop = TestShop.open(engine -> engine.paymentCloser(neverPaid))) {
      Checkout cart = Checkout.by(shop.user("Bob", 0).id()).item(shop.product("Pot", 9, 1).id(), 1);
      OrderId orderId = shop.engine().orders().place(cart).orElseThrow().id();
      shop.engine().payments().open(orderId, "pi_1").orElseThrow();
      shop.clock().advance(Duration.ofHours(1));
      assertEquals(1, shop.runMaintenance().expiredOrders());
    }
    // end::closer[]
  }

  @Test
  void orderWithOpenPaymentIsKeptWithoutACloser() {
    Checkout cart = Checkout.by(ada.id()).item(mug.id(), 1);
    OrderId orderId = shop.engine().orders().place(cart).orElseThrow().id();
    shop.engine().payments().open(orderId, "pi_1").orElseThrow();
    shop.clock().advance(Duration.ofHours(1));
    assertEquals(0, shop.runMaintenance().expiredOrders());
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
  void refusalReachesTheService() {
    // tag::refusal[]
    shop.store().failAll(ShopOverloadedException::new);
    assertThrows(ShopOverloadedException.class, () -> service.buy(ada, mug, "request-1"));
    shop.store().recover();
    service.buy(ada, mug, "request-1").orElseThrow(); // the retry, with the same key
    // end::refusal[]
    assertEquals(4, shop.stock(mug));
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
    RaceReport race = shop.race(100).run(buyer -> service.buy(buyer, mug, "request-1"));
    assertEquals(5, race.accepted());
    assertEquals(Map.of("OUT_OF_STOCK", 95), race.rejected());
    // end::race[]
  }

  @Test
  void anyCallCanBeRaced() {
    // tag::raceAnything[]
    Coupons coupons = shop.engine().coupons();
    CouponId saleId = coupons.create(NewCoupon.of(Money.of(500), 10)).orElseThrow().id();
    RaceReport claims = shop.race(100).run(user -> coupons.issue(saleId, user.id()));
    assertEquals(10, claims.values(IssuedCoupon.class).size());
    // end::raceAnything[]
  }

  /** An application's own exception. */
  private static final class ShopException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ShopException(Rejection reason) {
      super(reason instanceof OutOfStock ? "SOLD_OUT" : "OTHER");
    }

    String errorCode() {
      return getMessage();
    }
  }

  private Order buyOrThrow(User buyer) {
    return service.buy(buyer, mug, "request-1").orElseThrow(ShopException::new);
  }

  @Test
  void ownExceptionsAreCountedByTheirCodes() {
    // tag::raceOwnErrors[]
    RaceReport race =
        shop.race(8).rejecting(ShopException.class, ShopException::errorCode).run(this::buyOrThrow);
    assertEquals(Map.of("SOLD_OUT", 3), race.rejected());
    // end::raceOwnErrors[]
  }

  @Test
  void outcomesHaveAssertions() {
    Orders orders = shop.engine().orders();
    // tag::assertions[]
    Checkout cart = Checkout.by(ada.id()).item(mug.id(), 3);
    Order order = assertThatOutcome(orders.place(cart, "request-1")).isAccepted().value();
    assertThatOutcome(orders.place(cart, "request-1")).isReplayed();
    assertThatOutcome(orders.place(cart, "request-2"))
        .isRejectedWith(OutOfStock.class)
        .returns(2L, OutOfStock::available);
    // end::assertions[]
    assertEquals(Money.of(12_000), order.paymentAmount());
  }

  @Test
  void outcomesHaveSoftAssertions() {
    // tag::softly[]
    assertSoftly(
        softly -> {
          assertThatOutcome(softly, service.buy(ada, mug, "request-1")).as("first").isAccepted();
          assertThatOutcome(softly, service.buy(ada, mug, "request-1")).as("retry").isReplayed();
        });
    // end::softly[]
  }

  @Test
  void cardOrderIsPaidAndRefundedWithoutAProvider() {
    // tag::cardTest[]
    List<RefundRequest> sent = new ArrayList<>();
    RefundHandler provider =
        request -> {
          sent.add(request);
          return "re_" + request.key();
        };
    try (TestShop shop = TestShop.open(builder -> builder.refundHandler(provider))) {
      OrderingEngine engine = shop.engine();
      Checkout cart =
          Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 900, 1).id(), 1);
      OrderId id = engine.orders().place(cart).orElseThrow().id();
      shop.payByCard(id);
      engine.orders().cancel(id).orElseThrow();

      shop.runMaintenance(); // calls the handler
      assertEquals(Money.of(900), sent.get(0).amount());
    }
    // end::cardTest[]
  }

  @Test
  void fixturesWorkWithApplicationEngine() {
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(InMemoryStore.create()).build()) {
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
