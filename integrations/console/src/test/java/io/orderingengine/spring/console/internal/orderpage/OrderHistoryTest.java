package io.orderingengine.spring.console.internal.orderpage;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the timeline and the receipt on an order's page. */
class OrderHistoryTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = new ConsoleFixture(store);
  private final UserId ada = shop.customer("Ada", 1_000);
  private final ProductOptionId mug = shop.mug(300);

  private Order place(Checkout cart) {
    Order order = shop.engine.orders().place(cart).orElseThrow();
    shop.advanceTime(MINUTE);
    return order;
  }

  private void pay(OrderId order, String reference, long amount) {
    shop.engine
        .payments()
        .record(order, PaymentEvent.received(reference, Money.of(amount)))
        .orElseThrow();
    shop.advanceTime(MINUTE);
  }

  private void deliverEvents() {
    shop.deliverEvents(Delivery.to(event -> {}));
  }

  @ParameterizedTest
  @CsvSource({
    "en, Replaces order %s., Replaced by order %s.",
    "ko, 주문 %s번을 대체한 주문입니다., 주문 %s번으로 대체되었습니다."
  })
  void replacedOrderAndItsSuccessorLinkToEachOther(
      String language, String replaces, String replacedBy) throws Exception {
    OrderId old = place(Checkout.by(ada).item(mug, 1)).id();
    OrderId next = place(Checkout.by(ada).item(mug, 2).replacing(old)).id();
    shop.language = language;

    assertThat(ConsoleFixture.linkOf(shop.page("find?q=" + next), replaces.formatted(old)))
        .isEqualTo(EntityType.ORDER.url(old.value()));
    String page = shop.page("find?q=" + old);
    assertThat(page.substring(0, page.indexOf("</section>"))).contains(replacedBy.formatted(next));
    assertThat(ConsoleFixture.linkOf(page, replacedBy.formatted(next)))
        .isEqualTo(EntityType.ORDER.url(next.value()));
  }

  @Test
  void historyEntriesAreListedChronologically() throws Exception {
    CouponId spring =
        shop.engine
            .coupons()
            .create(NewCoupon.of(Money.of(100), 1).named("Spring"))
            .orElseThrow()
            .id();
    IssuedCouponId coupon = shop.engine.coupons().issue(spring, ada).orElseThrow().id();
    Checkout cart = Checkout.by(ada).item(mug, 2).coupon(coupon).fromBalance(Money.of(77));
    OrderId order = place(cart).id();
    ConsoleFixture.storeRefusedPayment(store, order, "card-0", 5, shop.clock.instant());
    shop.advanceTime(MINUTE);
    pay(order, "card-1", 423);
    pay(order, "card-2", 423);
    shop.engine.orders().ship(order).orElseThrow();
    shop.advanceTime(MINUTE);
    List<ReturnedItem> one = List.of(ReturnedItem.toStock(mug, 1));
    shop.engine
        .orders()
        .grantRefund(order, NewRefund.empty().items(one), UUID.randomUUID().toString())
        .orElseThrow();
    shop.advanceTime(MINUTE);
    shop.engine
        .payments()
        .record(order, PaymentEvent.refunded("card-0", "re_0", Money.of(5)))
        .orElseThrow();
    deliverEvents();
    assertThat(shop.text("find?q=" + order))
        .contains(
            "|Order " + order + "| |Shipped|",
            "|Ada|",
            "|Discount|Spring|-100|",
            "|Refunded by provider|-5|",
            "|Refund pending|card-2, Excess or late payment, |Queued|-423|")
        .containsSubsequence(
            "|Order placed for 500.|",
            "|Paid 77 from the balance.|",
            "|Received 5 (card-0).|",
            "|Received 423 (card-1). The order is paid.|",
            "|Received 423 (card-2).|",
            "|Shipped 2 units.|",
            "|Returned: 1 × Mug. 250 goes back to the original payments.|",
            "|The provider refunded 5 (re_0).|",
            "Connected systems have received every change.|");
  }

  @Test
  void historyShowsExpiryAndLatePayment() throws Exception {
    OrderId order = place(Checkout.by(ada).item(mug, 1).fromBalance(Money.of(100))).id();
    assertThat(shop.text("find?q=" + order)).contains("|Amount due|200|Expires|2026-03-01T12:30");
    shop.advanceTime(MINUTE.multipliedBy(30));
    assertThat(shop.engine.maintenance().runOnce(MaintenanceTask.EXPIRY).expiredOrders()).isOne();
    shop.advanceTime(MINUTE);
    pay(order, "late", 200);
    assertThat(shop.text("find?q=" + order))
        .contains("|Expired|", "may not have received every change yet")
        .containsSubsequence(
            "|Refund pending|late, Excess or late payment, |Queued|-200|",
            "|Order placed for 300.|",
            "|Paid 100 from the balance.|",
            "|Expired. 100 went back to the balance.|",
            "|Received 200 (late).|");
    assertThat(shop.text("find?q=" + ada)).contains("|Expired|300|200|");
  }

  @Test
  void cancelledOrderIsNotShownAsExpired() throws Exception {
    OrderId order = place(Checkout.by(ada).item(mug, 1)).id();
    shop.engine.orders().cancel(order).orElseThrow();
    assertThat(shop.text("find?q=" + order)).contains("|Cancelled|").doesNotContain("Expired");
  }

  @Test
  void errorOfPendingRefundIsShown() throws Exception {
    OrderId order = place(Checkout.by(ada).item(mug, 1)).id();
    shop.engine
        .payments()
        .record(order, PaymentEvent.received("card", Money.of(300)))
        .orElseThrow();
    shop.engine.orders().cancel(order).orElseThrow();
    MaintenanceSettings.of(shop.engine.maintenance())
        .refundHandler(
            request -> {
              throw new IllegalStateException("the card has expired");
            });
    var unused = shop.engine.maintenance().runOnce();

    assertThat(shop.text("find?q=%23" + order))
        .containsSubsequence(
            "|Refund pending|card, Cancellation, |Queued|-300|",
            "|The refund of 300 has failed: the card has expired|");
  }
}
