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
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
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
      return engine.orders().place(Checkout.by(buyer.id()).item(option.id(), 1));
    }
  }

  @Test
  void quickStartSnippetsRunSuccessfully(TestShop shop) {
    OrderingEngine engine = shop.engine();
    // tag::order[]
    User ada = engine.users().register(NewUser.named("김에이다")).orElseThrow();

    NewProduct mugs = NewProduct.of("아크메", "머그컵").option("빨강", Money.of(12_000), 5);
    Product mug = engine.catalog().add(mugs).orElseThrow();

    Checkout cart = Checkout.by(ada.id()).item(mug.option("빨강").id(), 2);
    Order order = engine.orders().place(cart, "주문-17").orElseThrow(); // 같은 키는 한 주문입니다

    // order.toPay()만큼 결제를 요청하고, PG사의 웹훅이 오면 기록합니다.
    PaymentEvent paid = PaymentEvent.received("pay-1", Money.of(24_000));
    order = engine.payments().record(order.id(), paid).orElseThrow();
    // end::order[]
    assertEquals(OrderState.AWAITING_SHIPMENT, order.state());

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
