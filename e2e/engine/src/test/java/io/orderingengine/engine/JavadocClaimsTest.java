package io.orderingengine.engine;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotCancellable;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks the Javadoc's claims about commands without an idempotency key, partial payments and
 * withheld refunds.
 */
@ExtendWith(OrderingEngineExtension.class)
final class JavadocClaimsTest {
  private final TestShop shop;
  private final OrderingEngine engine;
  private final Orders orders;
  private final User ada;
  private final ProductOption mug;

  JavadocClaimsTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    orders = engine.orders();
    ada = shop.user("Ada", 5_000);
    mug = shop.product("Mug", 1_000, 9);
  }

  private OrderId place() {
    return orders.place(Checkout.by(ada.id()).item(mug.id(), 1)).orElseThrow().id();
  }

  private void assertIdempotent(Supplier<Outcome<?>> command) {
    Object first = command.get().orElseThrow();
    assertThat(command.get()).isEqualTo(Outcome.accepted(first));
  }

  @Test
  void commandsThatSetAValueAreIdempotent() {
    Catalog catalog = engine.catalog();
    CouponId coupon = shop.coupon(ada, 5).couponId();
    Instant end = mug.createdAt().plus(Duration.ofDays(9));
    OrderId order = place();
    assertIdempotent(() -> orders.payFromBalance(order, Money.of(300)));
    assertIdempotent(() -> orders.acceptUnpaid(order));
    assertIdempotent(() -> orders.payFromBalance(order, Money.of(1_000)));
    assertIdempotent(() -> orders.ship(order));
    orders
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug.id(), 1)), newKey())
        .orElseThrow();
    assertIdempotent(() -> orders.returnCoupon(order));
    assertIdempotent(() -> catalog.rename(mug.productId(), "Cup"));
    assertIdempotent(() -> catalog.changeBrand(mug.productId(), "Apex"));
    assertIdempotent(() -> catalog.renameOption(mug.id(), "blue"));
    assertIdempotent(() -> catalog.changePrice(mug.id(), Money.of(7)));
    assertIdempotent(() -> catalog.limitPerCustomer(List.of(mug.id()), 2));
    assertIdempotent(() -> catalog.liftLimit(List.of(mug.id())));
    assertIdempotent(() -> catalog.setForSale(mug.id(), false));
    assertIdempotent(() -> engine.coupons().rename(coupon, "Spring"));
    assertIdempotent(() -> engine.coupons().changeEnd(coupon, end));
    assertIdempotent(() -> engine.coupons().stop(coupon));
    assertIdempotent(() -> engine.users().change(ada.id(), "Eve", null));
    UserId bob = shop.user("Bob", 0).id();
    assertIdempotent(() -> engine.users().erase(bob));
  }

  @Test
  void unpaidOrderCannotBeReturnedTwice() {
    OrderId order = orders.acceptUnpaid(place()).orElseThrow().id();
    orders.ship(order).orElseThrow();
    orders.returnUnpaid(order).orElseThrow();
    assertThat(orders.returnUnpaid(order).rejection()).containsInstanceOf(NotCancellable.class);
  }

  @Test
  void orderIsFoundByReferenceOfLatePaymentOrEarlyRefund() {
    OrderId order = orders.cancel(place()).orElseThrow().id();
    engine.payments().record(order, PaymentEvent.received("late", Money.of(1_000))).orElseThrow();
    engine.payments().record(order, PaymentEvent.refunded("early", "r", Money.of(1))).orElseThrow();
    assertThat(orders.findByPaymentReference("late").orElseThrow().id()).isEqualTo(order);
    assertThat(orders.findByPaymentReference("early").orElseThrow().id()).isEqualTo(order);
  }

  @Test
  void withheldAmountIsReturnedByCancellationOrLaterRefund() {
    List<ReturnedItem> worn = List.of(ReturnedItem.toStock(mug.id(), 1).keep(Money.of(300)));
    OrderId waiting = orders.pay(place()).orElseThrow().id();
    orders.grantRefund(waiting, NewRefund.empty().items(worn), newKey()).orElseThrow();
    orders.cancel(waiting).orElseThrow();
    assertThat(shop.balance(ada)).isEqualTo(5_000);

    OrderId shipped = orders.pay(place()).orElseThrow().id();
    orders.ship(shipped).orElseThrow();
    orders.grantRefund(shipped, NewRefund.empty().items(worn), newKey()).orElseThrow();
    assertThat(orders.cancel(shipped).rejection()).containsInstanceOf(AlreadyShipped.class);
    assertThat(shop.balance(ada)).isEqualTo(4_700);
    orders.refundGoodwill(shipped, Money.of(300)).orElseThrow();
    assertThat(shop.balance(ada)).isEqualTo(5_000);
  }
}
