package io.orderingengine.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A store need not read all tables from one snapshot, so a commit can fall between two of them. */
final class TornReadTest {
  @Test
  void secondPayerLearnsThatTheOrderIsPaid() {
    OrderingStore store = InMemoryStore.create();
    try (OrderingEngine first = OrderingEngine.builder().store(store).build()) {
      var shop = ShopFixtures.over(first);
      User ada = shop.user("Ada", 5_000);
      IssuedCouponId coupon = shop.coupon(ada, 100).id();
      Checkout cart = Checkout.by(ada.id()).item(shop.product("Mug", 1_000, 1).id(), 1);
      OrderId order = first.orders().place(cart).orElseThrow().id();
      OrderingStore torn =
          tornBy(store, () -> first.orders().payWithCoupon(order, coupon, "a").orElseThrow());

      try (OrderingEngine second = OrderingEngine.builder().store(torn).build()) {
        assertThat(second.orders().payWithCoupon(order, coupon, "b").rejection())
            .contains(new NotPayable(order, OrderStatus.PAID));
      }
    }
  }

  /** Returns a store whose first read sees only the issued coupons after {@code commit}. */
  private static OrderingStore tornBy(OrderingStore store, Runnable commit) {
    var isFirst = new AtomicBoolean(true);
    return new ForwardingStore(store) {
      @Override
      public Rows read(RowKeys keys) {
        Rows before = super.read(keys);
        if (!isFirst.getAndSet(false)) {
          return before;
        }
        commit.run();
        Rows after = super.read(keys);
        return (Rows)
            Proxy.newProxyInstance(
                Rows.class.getClassLoader(),
                new Class<?>[] {Rows.class},
                (proxy, method, args) ->
                    method.invoke(
                        args != null && Table.ISSUED_COUPONS.equals(args[0]) ? after : before,
                        args));
      }
    };
  }
}
