package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows the advice on single-use vouchers. */
@ExtendWith(OrderingEngineExtension.class)
final class VoucherRecipeTest {

  private final TestShop shop;
  private final OrderingEngine engine;
  private final ProductOptionId mug;

  VoucherRecipeTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    mug = shop.product("Mug", 1_000, 100).id();
  }

  private Checkout cart(User buyer) {
    return Checkout.by(buyer.id()).item(mug, 1);
  }

  @Test
  void ownCheckLetsConcurrentRequestsShareAVoucher() {
    var used = new AtomicBoolean();
    var checked = new CyclicBarrier(12);
    List<Order> orders =
        shop.race(12)
            .run(
                buyer -> {
                  Money discount = Money.of(used.get() ? 0 : 500);
                  checked.await(30, TimeUnit.SECONDS);
                  Order order =
                      engine.orders().place(cart(buyer).addDiscount(discount)).orElseThrow();
                  used.set(true);
                  return order;
                })
            .values(Order.class);
    assertThat(orders).hasSize(12).map(Order::discountAmount).containsOnly(Money.of(500));
  }

  @Test
  void couponWithAQuantityOfOneIsUsedOnce() {
    // tag::voucher[]
    NewCoupon voucher = NewCoupon.of(Money.of(500), 1).externalId("K7QM-2XRD-9WFT");
    CouponId id = engine.coupons().create(voucher).orElseThrow().id();
    // end::voucher[]
    User ada = shop.user("Ada", 10_000);
    List<Order> unpaid =
        shop.race(12)
            .run(buyer -> engine.orders().place(cart(buyer).claimCoupon(id)))
            .values(Order.class);
    assertThat(unpaid).map(Order::discountAmount).containsExactly(Money.of(500));
    engine.orders().cancel(unpaid.get(0).id()).orElseThrow();

    var tabs = shop.race(12).run(unused -> engine.orders().checkout(cart(ada).claimCoupon(id)));
    assertThat(tabs.accepted()).isOne();
    assertThat(shop.balance(ada)).isEqualTo(9_500);
    assertThat(
            shop.race(2)
                .run(buyer -> engine.orders().place(cart(buyer).claimCoupon(id)))
                .accepted())
        .isZero();
  }
}
