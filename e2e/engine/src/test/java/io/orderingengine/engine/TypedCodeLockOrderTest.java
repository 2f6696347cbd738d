package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * A joined command that loses a race on InnoDB keeps the locks of its commit, and then locks the
 * other rows that it has read. A commit must therefore lock a typed code before the product
 * options, even if it takes nothing from the code's quantity. A cart that names an issued coupon
 * does not lock the coupon.
 */
class TypedCodeLockOrderTest {
  private final List<Changes> commits = new CopyOnWriteArrayList<>();

  @Test
  void commitLocksATypedCodeButNotAnIssuedCouponsCampaign() {
    try (OrderingEngine engine = open()) {
      var fixtures = ShopFixtures.over(engine);
      UserId ada = fixtures.user("Ada", 0).id();
      UserId bob = fixtures.user("Bob", 0).id();
      UserId eve = fixtures.user("Eve", 0).id();
      CouponId code = engine.coupons().create(NewCoupon.of(Money.of(100), 3)).orElseThrow().id();
      engine.coupons().issue(code, bob).orElseThrow();
      IssuedCouponId held = engine.coupons().issue(code, eve).orElseThrow().id();
      Checkout cart =
          Checkout.by(ada).item(fixtures.product("Pot", 1_000, 3).id(), 1).claimCoupon(code);
      OrderId first = engine.orders().place(cart).orElseThrow().id();
      commits.clear();

      engine.orders().place(cart.replacing(first)).orElseThrow();
      engine.orders().place(cart.user(bob)).orElseThrow();
      engine.orders().place(cart.user(eve).coupon(held)).orElseThrow();

      assertThat(commits)
          .filteredOn(changes -> !changes.inserts(Table.ORDERS).isEmpty())
          .map(changes -> changes.updates(Table.COUPONS).size())
          .containsExactly(1, 1, 0);
    }
  }

  private OrderingEngine open() {
    var store =
        new ForwardingStore(InMemoryStore.create()) {
          @Override
          public void commit(Changes changes) {
            super.commit(changes);
            commits.add(changes);
          }
        };
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(store)
        .unpaidOrdersExpireAfter(Duration.ofHours(1))
        .build();
  }
}
