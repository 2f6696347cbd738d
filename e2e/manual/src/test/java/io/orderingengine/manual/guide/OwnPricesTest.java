package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the guide's snippets for prices and discounts that the application calculates. */
@ExtendWith(OrderingEngineExtension.class)
final class OwnPricesTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final Orders orders;
  private final UserId adaId;
  private final ProductOptionId socksId;
  private final CouponId threeForTwoId;

  OwnPricesTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    orders = engine.orders();
    adaId = shop.user("Ada", 100_000).id();
    socksId = shop.product("Socks", 1_000, 20).id();
    threeForTwoId = engine.coupons().create(NewCoupon.withoutDiscount(5)).orElseThrow().id();
  }

  // tag::ownPrice[]
  /** Returns a copy for one quote or order, in which ten or more pairs cost 800 each. */
  Checkout withBulkPrice(Checkout cart) {
    long pairs = cart.quantity(socksId);
    return pairs < 10
        ? cart
        : cart.changeQuantity(socksId, 0).itemAtPrice(socksId, pairs, Money.of(800));
  }

  // end::ownPrice[]

  // tag::threeForTwo[]
  /** Returns a copy for one quote or order, in which every third pair is free. */
  Checkout withFreeSocks(Checkout cart) {
    long free = cart.quantity(socksId) / 3;
    if (free == 0 || !cart.claimedCouponIds().contains(threeForTwoId)) {
      return cart;
    }
    Money price = engine.catalog().findOption(socksId).orElseThrow().price();
    return cart.addDiscount(socksId, price.times(free));
  }

  // end::threeForTwo[]

  private long quoted(Checkout cart) {
    return orders.quote(cart).paymentAmount().amount();
  }

  @Test
  void storedDiscountAndPriceOutliveTheirQuantity() {
    Checkout three = Checkout.by(adaId).item(socksId, 3).claimCoupon(threeForTwoId);
    assertThat(quoted(withFreeSocks(three).changeQuantity(socksId, 1))).isZero();
    Checkout ten = Checkout.by(adaId).item(socksId, 10);
    assertThat(quoted(withBulkPrice(ten).changeQuantity(socksId, 1))).isEqualTo(800);
  }

  @ParameterizedTest
  @CsvSource({"1, 1000", "3, 2000", "7, 5000"})
  void discountOnTheCopyFollowsTheQuantityAndTheCode(long pairs, long price) {
    Checkout cart = Checkout.by(adaId).item(socksId, 3).claimCoupon(threeForTwoId);
    assertThat(quoted(withFreeSocks(cart))).isEqualTo(2_000);
    assertThat(quoted(withFreeSocks(cart.removeCoupon()))).isEqualTo(3_000);

    Checkout changed = withFreeSocks(cart.changeQuantity(socksId, pairs));
    assertThat(orders.checkout(changed).orElseThrow().paymentAmount()).isEqualTo(Money.of(price));
    assertThat(orders.checkout(changed).rejection()).containsInstanceOf(CouponAlreadyUsed.class);
  }

  @Test
  void orderWithACouponWithoutADiscountIsReplacedOrStays() {
    Checkout cart = Checkout.by(adaId).item(socksId, 3).claimCoupon(threeForTwoId);
    Order old = orders.place(withFreeSocks(cart)).orElseThrow();
    CouponId half = engine.coupons().create(NewCoupon.percent(50, 1)).orElseThrow().id();
    assertThat(orders.claimCoupon(old.id(), half).rejection())
        .containsInstanceOf(CouponNotChangeable.class);

    Checkout next = withFreeSocks(cart.claimCoupon(half)).replacing(old.id());
    assertThat(orders.place(next.changeQuantity(socksId, 21)).rejection())
        .containsInstanceOf(OutOfStock.class);
    assertThat(orders.find(old.id())).contains(old);
    assertThat(orders.place(next).orElseThrow().toPay()).isEqualTo(Money.of(1_500));
  }

  @Test
  void codeAndRefundFollowTheLinesOwnPrice() {
    CouponId code = engine.coupons().create(NewCoupon.percent(10, 1)).orElseThrow().id();
    Checkout cart = Checkout.by(adaId).item(socksId, 10).claimCoupon(code);
    assertThat(quoted(withBulkPrice(cart.changeQuantity(socksId, 1)))).isEqualTo(900);

    Order order = orders.checkout(withBulkPrice(cart)).orElseThrow();
    assertThat(order.paymentAmount()).isEqualTo(Money.of(7_200));
    List<ReturnedItem> pair = List.of(ReturnedItem.toStock(socksId, 1));
    assertThat(
            orders
                .grantRefund(
                    order.id(), NewRefund.empty().items(pair), UUID.randomUUID().toString())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(720));
  }

  @Test
  void plainAndEngravedMugsShareOneStock() {
    ProductOption mug = shop.product("Mug", 1_000, 5);
    ProductOption engraving = shop.product("Engraving", 2_000, 1_000_000_000_000_000L);
    // tag::engraving[]
    Checkout cart = Checkout.by(adaId).item(mug.id(), 5).item(engraving.id(), 2); // 3 plain mugs
    cart = cart.metadata("engraving", "For Bob");
    // end::engraving[]
    Order order = orders.checkout(cart).orElseThrow();
    assertThat(order.paymentAmount()).isEqualTo(Money.of(9_000));
    assertThat(orders.checkout(cart).rejection()).containsInstanceOf(OutOfStock.class);

    orders.ship(order.id()).orElseThrow();
    List<ReturnedItem> engraved =
        List.of(ReturnedItem.discarded(mug.id(), 1), ReturnedItem.discarded(engraving.id(), 1));
    assertThat(
            orders
                .grantRefund(
                    order.id(), NewRefund.empty().items(engraved), UUID.randomUUID().toString())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(3_000));
    assertThat(shop.stock(mug)).isZero();
  }
}
