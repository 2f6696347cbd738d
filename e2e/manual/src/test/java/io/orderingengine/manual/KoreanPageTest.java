package io.orderingengine.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.RaceReport;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the snippets of docs/guide/quick-start.ko.md. */
@ExtendWith(OrderingEngineExtension.class)
final class KoreanPageTest {
  /** The application code that the page's concurrency test calls. */
  private record OrderService(OrderingEngine engine) {
    Outcome<Order> order(User buyer, ProductOption option) {
      return engine.orders().checkout(Checkout.by(buyer.id()).item(option.id(), 1));
    }
  }

  @Test
  void quickStartSnippetsRunSuccessfully(TestShop shop) {
    OrderingEngine engine = shop.engine();
    // tag::order[]
    User ada = engine.users().register(NewUser.named("김에이다")).orElseThrow();
    engine.balances().topUp(ada.id(), Money.of(50_000), "충전-1").orElseThrow();

    NewProduct mugs = NewProduct.of("아크메", "머그컵").option("빨강", Money.of(12_000), 5);
    Product mug = engine.catalog().add(mugs).orElseThrow();

    Checkout cart = Checkout.by(ada.id()).item(mug.option("빨강").id(), 2);
    String message =
        engine
            .orders()
            .checkout(cart, "주문-17") // 같은 키로 다시 보내도 주문은 하나입니다
            .fold(
                order -> order.state() + ": " + order.paymentAmount() + "원 결제",
                reason -> reason.code());
    // end::order[]
    assertEquals("AWAITING_SHIPMENT: 24000원 결제", message);

    // tag::coupon[]
    Coupon coupon = engine.coupons().create(NewCoupon.of(Money.of(3_000), 100)).orElseThrow();
    Outcome<IssuedCoupon> issued = engine.coupons().issue(coupon.id(), ada.id());
    // end::coupon[]
    assertTrue(issued.isAccepted());

    ProductOption cup = shop.product("Cup", 5_000, 5);
    // tag::race[]
    var service = new OrderService(engine);
    RaceReport race = shop.race(100).run(buyer -> service.order(buyer, cup));
    assertEquals(5, race.accepted()); // 재고가 5개였으니 5명만 성공합니다
    // end::race[]
  }
}
