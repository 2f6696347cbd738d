package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponNotOpen;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.SearchText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the snippet for codes in docs/guide/coupons.md. */
@ExtendWith(OrderingEngineExtension.class)
final class CouponCodesTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final ProductOptionId mug;

  CouponCodesTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    mug = shop.product("Mug", 1_000, 100).id();
    engine.coupons().create(NewCoupon.percent(20, 2).externalId("WINTER20")).orElseThrow();
  }

  // tag::code[]
  /** Returns the cart with the code's coupon, or empty if the code is unknown. */
  Optional<Checkout> withCode(Checkout cart, String typed) {
    String code = SearchText.trim(typed).toUpperCase(Locale.ROOT);
    return engine.coupons().findByExternalId(code).map(coupon -> cart.claimCoupon(coupon.id()));
  }

  // end::code[]

  private Outcome<Order> place(User buyer) {
    Checkout cart = Checkout.by(buyer.id()).item(mug, 1);
    return engine.orders().place(withCode(cart, " winter20\u00A0").orElseThrow());
  }

  @Test
  void limitedCodeCountsOrders() {
    List<Order> winners = shop.race(10).run(this::place).values(Order.class);
    assertThat(winners).map(order -> order.toPay().amount()).containsExactly(800L, 800L);
    assertThat(place(shop.user("Ada", 0)).rejection()).containsInstanceOf(CouponSoldOut.class);
    engine.orders().cancel(winners.get(0).id()).orElseThrow();
    assertThat(shop.race(10).run(this::place).values(Order.class)).hasSize(1);
  }

  @Test
  void ownUnpaidOrderBlocksCodeUntilItIsCancelled() {
    User ada = shop.user("Ada", 0);
    Order abandoned = place(ada).orElseThrow();
    assertThat(place(ada).rejection()).containsInstanceOf(CouponAlreadyUsed.class);
    engine.orders().cancel(abandoned.id()).orElseThrow();
    assertThat(place(ada).orElseThrow().discountAmount()).isEqualTo(Money.of(200));
  }

  @ParameterizedTest
  @ValueSource(longs = {5, NewCoupon.UNLIMITED})
  void endOfIssuingLeavesHeldCouponsUsable(long quantity) {
    Coupons coupons = engine.coupons();
    NewCoupon spring = NewCoupon.of(Money.of(100), quantity).externalId("SPRING");
    Coupon coupon = coupons.create(spring).orElseThrow();
    User holder = shop.user("Ada", 5_000);
    coupons.issue(coupon.id(), holder.id()).orElseThrow();
    Checkout cart = Checkout.by(shop.user("Bob", 0).id()).item(mug, 1);
    Order unpaid = engine.orders().place(withCode(cart, "SPRING").orElseThrow()).orElseThrow();

    // tag::endIssuing[]
    engine.coupons().stopIssuing(coupon.id()).orElseThrow();
    // end::endIssuing[]

    assertThat(coupons.issue(coupon.id(), shop.user("Eve", 0).id()).rejection())
        .containsInstanceOf(CouponNotOpen.class);
    engine.orders().cancel(unpaid.id()).orElseThrow();
    assertThat(engine.orders().place(withCode(cart, "SPRING").orElseThrow()).rejection())
        .containsInstanceOf(CouponNotOpen.class);
    Checkout ofHolder = withCode(Checkout.by(holder.id()).item(mug, 1), "SPRING").orElseThrow();
    assertThat(engine.orders().checkout(ofHolder).orElseThrow().discountAmount())
        .isEqualTo(Money.of(100));
  }

  @Test
  void unknownCodeIsEmpty() {
    Checkout cart = Checkout.by(shop.user("Ada", 0).id());
    assertThat(withCode(cart, "WINTER21")).isEmpty();
    assertThat(withCode(cart, " ")).isEmpty();
  }
}
