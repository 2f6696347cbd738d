package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.RejectedException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Concurrent customers claim a limited code, pay all but a waived rest, exchange a shirt, and give
 * their store credit to one friend. A later credit then covers a chargeback.
 */
final class AfterSalesScenario {
  private static final int CODES = 10;
  private static final int STOCK = 100;
  private static final Money DISPUTED = Money.of(50);

  private final OrderingEngine engine;
  private final Orders orders;
  private final Consumer<Runnable> transactional;
  private final ShopFixtures shop;
  private final ProductOption medium;
  private final ProductOption large;
  private final User friend;
  private final CouponId code;

  AfterSalesScenario(OrderingEngine engine, Consumer<Runnable> transactional) {
    this.engine = engine;
    this.transactional = transactional;
    orders = engine.orders();
    shop = ShopFixtures.over(engine);
    medium = shop.product("Shirt M", 1_000, STOCK);
    large = shop.product("Shirt L", 1_500, STOCK);
    friend = shop.user("Friend", 0);
    code = engine.coupons().create(NewCoupon.of(Money.of(200), CODES)).orElseThrow().id();
  }

  void run(int customers) throws Exception {
    assertRollback();
    Order first = visit(shop.user("First", 0));
    List<Callable<Order>> visits =
        Stream.generate(() -> shop.user("Customer", 0))
            .limit(customers)
            .<Callable<Order>>map(user -> () -> visit(user))
            .toList();
    ExecutorService browsers = Executors.newFixedThreadPool(customers);
    long revenue = orders.account(first.id()).orElseThrow().revenue().amount();
    try {
      for (Future<Order> visit : browsers.invokeAll(visits)) {
        revenue += orders.account(visit.get().id()).orElseThrow().revenue().amount();
        assertThat(engine.payments().pendingRefunds(visit.get().id())).isEmpty();
      }
    } finally {
      browsers.shutdown();
    }
    assertThat(revenue).isEqualTo((customers + 1) * (1_000L - 20 - 300 - 50) - CODES * 200);
    assertStored(customers + 1L, 0);
  }

  private void assertRollback() {
    User ada = shop.user("Ada", 0);
    Runnable failing =
        () -> {
          stepsAfter(orders.place(cart(ada).claimCoupon(code)).orElseThrow())
              .forEach(Runnable::run);
          throw new IllegalArgumentException("rolled back");
        };
    assertThatThrownBy(() -> transactional.accept(failing)).hasMessage("rolled back");
    assertThat(orders.findByExternalId(cart(ada).externalId())).isEmpty();
    assertStored(0, CODES);
  }

  private Order visit(User user) {
    Checkout cart = cart(user);
    try {
      transactional.accept(() -> orders.place(cart.claimCoupon(code)).orElseThrow());
    } catch (RejectedException e) {
      assertThat(e.reason()).isEqualTo(new CouponSoldOut(code));
      transactional.accept(() -> orders.place(cart).orElseThrow());
    }
    Order order = orders.findByExternalId(cart.externalId()).orElseThrow();
    stepsAfter(order).forEach(transactional);
    return order;
  }

  private Checkout cart(User user) {
    return Checkout.by(user.id()).item(medium.id(), 1).externalId("shirt-" + user.id());
  }

  private List<Runnable> stepsAfter(Order order) {
    String key = "shirt-" + order.id();
    PaymentEvent payment = PaymentEvent.received(key, order.toPay().minus(Money.of(20)));
    ReturnedItem tooSmall = ReturnedItem.toStock(medium.id(), 1);
    Money credit = Money.of(300);
    PaymentEvent chargeback = PaymentEvent.reversed(key, "dispute", DISPUTED);
    return List.of(
        () -> engine.payments().record(order.id(), payment).orElseThrow(),
        () -> orders.waive(order.id(), key).orElseThrow(),
        () -> orders.exchange(order.id(), tooSmall, large.id(), key).orElseThrow(),
        () -> orders.asStoreCredit().refundGoodwill(order.id(), credit, key).orElseThrow(),
        () -> engine.balances().transfer(order.userId(), friend.id(), credit, key).orElseThrow(),
        () -> creditPendingRefund(order, key),
        () -> engine.payments().record(order.id(), chargeback).orElseThrow(),
        () -> engine.payments().collect(order.id(), key).orElseThrow());
  }

  private void creditPendingRefund(Order order, String key) {
    orders.refundGoodwill(order.id(), DISPUTED, key + "/late").orElseThrow();
    long pending = engine.payments().pendingRefunds(order.id()).get(0).id();
    engine.payments().settleAsStoreCredit(pending, key).orElseThrow();
  }

  private void assertStored(long sold, long codesLeft) {
    assertThat(shop.stock(medium)).isEqualTo(STOCK);
    assertThat(shop.stock(large)).isEqualTo(STOCK - sold);
    assertThat(shop.balance(friend)).isEqualTo(300 * sold);
    assertThat(engine.coupons().find(code).orElseThrow().remaining()).isEqualTo(codesLeft);
    assertThat(engine.audit().drifts()).isEmpty();
  }
}
