package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderCoupon;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the advice of docs/guide/coupons.md#several-coupons. */
@ExtendWith(OrderingEngineExtension.class)
final class SeveralCouponsTest {
  private final OrderingEngine engine;

  SeveralCouponsTest(TestShop shop) {
    engine = shop.engine();
  }

  private CouponId create(NewCoupon coupon) {
    return engine.coupons().create(coupon).orElseThrow().id();
  }

  // tag::cost[]
  /** Returns what a campaign has deducted from one page of its orders. */
  Money cost(CouponId campaign, Page<Order> page) {
    List<OrderId> ids = page.items().stream().map(Order::id).toList();
    return engine.orders().details(ids).values().stream()
        .filter(details -> details.order().status() != OrderStatus.CANCELLED)
        .flatMap(details -> details.coupons().stream())
        .filter(coupon -> campaign.equals(coupon.couponId()) && coupon.discount() != null)
        .map(OrderCoupon::discount)
        .reduce(Money.ZERO, Money::plus);
  }

  // end::cost[]

  @Test
  void threeCouponsGiveTheDocumentedAmounts(TestShop shop) {
    ProductOption coat = shop.product("Coat", 80_000, 1);
    ProductOption socks = shop.product("Socks", 20_000, 1);
    List<ProductId> coats = List.of(coat.productId());
    Checkout cart = Checkout.by(shop.user("Ada", 0).id()).item(coat.id(), 1).item(socks.id(), 1);
    // tag::levels[]
    NewCoupon forCoats = NewCoupon.percent(20, 500).forProducts(coats).stackLevel(1);
    NewCoupon forCarts = NewCoupon.of(Money.of(5_000), 500).stackLevel(2);
    NewCoupon freeDelivery = NewCoupon.withoutDiscount(500).stackLevel(3);
    // end::levels[]
    CouponId coatsId = create(forCoats);
    CouponId cartsId = create(forCarts);
    CouponId deliveryId = create(freeDelivery);
    IssuedCouponId heldId = engine.coupons().issue(cartsId, cart.userId()).orElseThrow().id();
    // tag::stack[]
    cart = cart.addCoupon(heldId).addClaimedCoupon(coatsId).addClaimedCoupon(deliveryId);
    Order order = engine.orders().place(cart).orElseThrow(); // without the delivery fee
    // end::stack[]

    assertThat(order.toPay()).isEqualTo(Money.of(79_000));
    shop.payByCard(order.id());
    NewRefund returned = NewRefund.empty().item(ReturnedItem.toStock(socks.id(), 1));
    assertThat(engine.orders().quoteRefund(order.id(), returned).orElseThrow().amount())
        .isEqualTo(Money.of(18_810));
    Page<Order> page =
        engine.orders().page(OrderQuery.all().withCoupon(cartsId), PageRequest.oldestFirst(100));
    assertThat(cost(cartsId, page)).isEqualTo(Money.of(5_000));
  }
}
