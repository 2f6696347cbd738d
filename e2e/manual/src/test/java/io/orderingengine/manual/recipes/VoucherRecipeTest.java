package io.orderingengine.manual.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows the advice on vouchers and reusable codes. */
@ExtendWith(OrderingEngineExtension.class)
final class VoucherRecipeTest {

  private final TestShop shop;
  private final OrderingEngine engine;
  private final Orders orders;
  private final ProductOptionId mug;

  VoucherRecipeTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    orders = engine.orders();
    mug = shop.product("Mug", 1_000, 100).id();
  }

  private Checkout cart(User buyer) {
    return Checkout.by(buyer.id()).item(mug, 1);
  }

  @Test
  void ownCheckLetsConcurrentRequestsShareAVoucher() {
    var used = new AtomicBoolean();
    var checked = new CyclicBarrier(12);
    List<Order> placed =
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
    assertThat(placed).hasSize(12).map(Order::discountAmount).containsOnly(Money.of(500));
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

  // tag::severalUses[]
  Outcome<Order> placeWithCode(Checkout cart, List<CouponId> uses, String key) {
    Outcome<Order> outcome = orders.place(cart.claimCoupon(uses.get(0)), key);
    Rejection reason = outcome.rejection().orElse(null);
    boolean isUsed = reason instanceof CouponAlreadyUsed || reason instanceof KeyReused;
    return isUsed && uses.size() > 1
        ? placeWithCode(cart, uses.subList(1, uses.size()), key)
        : outcome;
  }

  // end::severalUses[]

  @Test
  void codeWithThreeUsesGivesThreeOrdersAndReplaysEach() {
    NewCoupon use = NewCoupon.of(Money.of(500), NewCoupon.UNLIMITED);
    List<CouponId> uses =
        Stream.generate(() -> engine.coupons().create(use).orElseThrow().id()).limit(3).toList();
    Checkout cart = cart(shop.user("Ada", 0));

    var tabs = shop.race(12).run(tab -> placeWithCode(cart, uses, "tab-" + tab.id()));
    assertThat(tabs.accepted()).isEqualTo(3);
    assertThat(placeWithCode(cart, uses, "fourth").rejection())
        .containsInstanceOf(CouponAlreadyUsed.class);

    Checkout bobs = cart(shop.user("Bob", 0));
    Order first = placeWithCode(bobs, uses, "first").orElseThrow();
    Order second = placeWithCode(bobs, uses, "second").orElseThrow();
    orders.cancel(first.id()).orElseThrow();
    assertThat(placeWithCode(bobs, uses, "second").orElseThrow()).isEqualTo(second);
  }
}
