package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BulkActionTest {
  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final UserId ada = shop.customer("Ada", 100_000_000);
  private final ProductOptionId mug = shop.mug(100);
  private final String cancelAll = "act?do=cancel-orders&option=" + mug;

  private List<Order> buy(int count) {
    return Stream.generate(
            () -> shop.engine.orders().checkout(Checkout.by(ada).item(mug, 1)).orElseThrow())
        .limit(count)
        .toList();
  }

  private int count(OrderState state) {
    return shop.engine.orders().count(OrderQuery.all().inState(state), 100_000);
  }

  private void buyWith(CouponId coupon, int count) {
    for (int i = 0; i < count; i++) {
      UserId buyer = shop.customer("Bob", 100);
      IssuedCouponId issued = shop.engine.coupons().issue(coupon, buyer).orElseThrow().id();
      shop.engine.orders().checkout(Checkout.by(buyer).item(mug, 1).coupon(issued)).orElseThrow();
    }
  }

  @Test
  void bulkRefundIsIdempotentAndAffectsOnlyDisplayedOrders() throws Exception {
    List<Order> shown = buy(2);
    Checkout large = Checkout.by(ada).item(mug, 9);
    List<Order> unpaid =
        Stream.generate(() -> shop.engine.orders().place(large).orElseThrow()).limit(20).toList();
    String form = shop.page(linkOf(shop.page("orders?option=" + mug), "Refund orders"));
    assertThat(form)
        .contains("$2.00")
        .containsPattern(
            "<button class=\"primary destructive\"[^>]*>Refund 2 orders: \\$2.00 to the original payments<");
    unpaid.forEach(order -> shop.engine.orders().pay(order.id()).orElseThrow());

    assertThat(textOf(shop.submitForm(form))).contains("|Finished.|Refunded|2|Total refund|$2.00|");
    assertThat(textOf(shop.submitForm(form))).contains("|Finished.|Refunded|2|Total refund|$2.00|");
    assertThat(textOf(shop.submitForm(form, "key", "another")))
        .contains("|Refunded|0|", "|Already done|2|");
    assertThat(shown).allMatch(order -> shop.find(order).refundedAmount().equals(Money.of(100)));
    assertThat(count(OrderState.AWAITING_SHIPMENT)).isEqualTo(20);
  }

  @Test
  void orderIsSkippedWhenPaidDuringBulkCancellation() throws Exception {
    List<Order> unpaid =
        Stream.generate(
                () -> shop.engine.orders().place(Checkout.by(ada).item(mug, 1)).orElseThrow())
            .limit(100)
            .toList();
    String form = shop.page(linkOf(shop.page("orders?state=AWAITING_PAYMENT"), "Cancel orders"));
    OrderId last = unpaid.get(0).id();
    OrderingEngine other = ConsoleFixture.inDollars(store).engine;
    store.beforeNextCommit(() -> other.orders().pay(last).orElseThrow());

    assertThat(textOf(shop.submitForm(form)))
        .containsSubsequence("|Cancelled|99|", "|Skipped|1|", "|" + last + "|To ship|");
    assertThat(count(OrderState.AWAITING_SHIPMENT)).isOne();
  }

  @Test
  void ordersWithCouponAreFoundAmongThousandsOfOrders() throws Exception {
    shop.engine.catalog().adjustStock(mug, 10_000).orElseThrow();
    CouponId staff =
        shop.engine
            .coupons()
            .create(NewCoupon.of(Money.of(1), 100).named("Staff"))
            .orElseThrow()
            .id();
    buyWith(staff, 60);
    buy(6_000);
    buyWith(staff, 5);

    String list = shop.page(linkOf(shop.page("find?q=Staff"), "Orders"));
    assertThat(shop.performAction(linkOf(list, "Cancel orders"))).contains("|Cancelled|65|");
    assertThat(count(OrderState.AWAITING_SHIPMENT)).isEqualTo(6_000);
    assertThat(shop.text(linkOf(list, "Cancel orders"))).contains("No eligible orders");
  }

  @Test
  void interruptedActionCanBeResumedOnAnotherProcess() throws Exception {
    List<Order> orders = buy(203);
    String form = shop.page(cancelAll);
    store.commitsLeft.set(60);
    String stopped = shop.submitForm(form);
    assertThat(textOf(stopped))
        .contains("was interrupted", "|Cancelled|60|", "Continue with 143 orders");
    store.commitsLeft.set(Integer.MAX_VALUE);

    ConsoleFixture restarted = ConsoleFixture.inDollars(store);
    assertThat(restarted.text(cancelAll)).contains("Cancel 143 orders");
    assertThat(textOf(restarted.submitForm(stopped)))
        .contains("|Finished.|Cancelled|203|Total refund|$203.00|Skipped|0|");
    assertThat(shop.engine.balances().find(ada).orElseThrow().amount())
        .isEqualTo(Money.of(100_000_000));
    assertThat(restarted.text("find?q=%23" + orders.get(0).id()))
        .contains(
            "|1 cancelled|",
            "|Cancelled. $1.00 went back to the balance.|staff (console), bulk action of 203|");
  }

  @Test
  void orderIsSkippedWhenRefundedAfterFormWasOpened() throws Exception {
    Order order = buy(1).get(0);
    String form = shop.page("act?do=refund-orders&option=" + mug);
    assertThat(form).contains("Refund 1 order:");
    shop.engine.orders().refundGoodwill(order.id(), Money.of(1)).orElseThrow();
    assertThat(textOf(shop.submitForm(form))).contains("|Refunded|0|", "|Skipped|1|");
  }

  @Test
  void nothingIsChangedWhenOrderListIsEmptyOrMalformed() throws Exception {
    buy(1);
    String form = shop.page(cancelAll);
    assertThat(textOf(shop.submitForm(form, "orders", "")))
        .contains("Nothing was changed yet", "Cancel 1 order");
    for (String damaged : List.of("1", "1.1", "a.b.c", "1.1.1_", "0.1.1", "1.1.-1")) {
      assertThat(textOf(shop.submitForm(form, "orders", damaged)))
          .as(damaged)
          .contains("The form is damaged");
    }
    assertThat(count(OrderState.CANCELLED)).isZero();
  }

  @Test
  void invalidOrMissingFilterSelectsNoOrders() throws Exception {
    buy(1);
    for (String condition :
        List.of("&most=1.200", "&coupon=x", "&state=PAYED", "&hours=-1", "&product=987654321")) {

      assertThat(shop.page(cancelAll + condition)).as(condition).doesNotContain("<button class");
    }
    assertThat(shop.text("act?do=cancel-orders")).contains("Filter by an option");
    assertThat(shop.page("orders")).doesNotContain("Cancel orders");
  }

  @Test
  void largestFormIsSmallerThanOneMegabyte() {
    var order = new DisplayedOrder(OrderId.of(Long.MAX_VALUE), 999, Money.of(9_999_999_999L));
    assertThat(DisplayedOrder.encode(Collections.nCopies(BulkAction.MAX_ORDERS, order)))
        .hasSizeLessThan(1_000_000);
  }
}
