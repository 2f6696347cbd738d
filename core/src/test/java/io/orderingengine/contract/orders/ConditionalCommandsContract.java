package io.orderingengine.contract.orders;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.PriceChanged;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockChanged;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderChanged;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderReason;
import io.orderingengine.order.OrderReason.Change;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests conditional commands ({@code ifVersion} and compare-and-set), the reasons stored with order
 * changes, and event subtypes.
 */
abstract class ConditionalCommandsContract extends AbstractLedgerContract {
  private OrderChanged changedSince(long version) {
    return new OrderChanged(order, version, current().version());
  }

  @Test
  void commandsWithStaleVersionAreRejected() {
    long shown = current().version();
    long paid = received("c", 1_000).version();
    Orders stale = engine.orders().ifVersion(shown);
    assertRejected(() -> stale.cancel(order), changedSince(shown));
    assertRejected(() -> stale.forUser(ada).cancel(order), changedSince(shown));
    var payment = PaymentEvent.received("d", Money.of(1_000));
    assertRejected(
        () -> engine.payments().ifVersion(shown).record(order, payment), changedSince(shown));
    assertThatThrownBy(() -> stale.place(cart(ada, mug, 1)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("ifVersion");

    Orders fresh = engine.orders().ifVersion(paid);
    Refund refund = fresh.refundGoodwill(order, Money.of(100), "r").orElseThrow();
    assertThat(fresh.refundGoodwill(order, Money.of(100), "r").orElseThrow()).isEqualTo(refund);
    assertRejected(() -> fresh.refundGoodwill(order, Money.of(100)), changedSince(paid));
  }

  @Test
  void versionIncreasesWhenPaymentArrivesOrRefundIsSent() {
    long paid = received("c", 1_000).version();
    long twice = received("d", 1_000).version();
    assertThat(twice).isGreaterThan(paid);
    long refund = pending().get(0).id();
    assertThat(sendRefunds()).isEqualTo(1);
    assertRejected(() -> engine.orders().ifVersion(twice).ship(order), changedSince(twice));
    assertRejected(
        () -> engine.payments().ifVersion(twice).recordManualRefund(refund), changedSince(twice));
  }

  @Test
  void conditionalCancellationIsRejectedAfterConcurrentPayment() {
    var interleaving = new InterleavingStore(store);
    interleaving.beforeNextCommit(() -> received("c", 1_000));
    assertThat(engine(interleaving, clock).orders().ifVersion(1).cancel(order))
        .isEqualTo(Outcome.rejected(new OrderChanged(order, 1, 2)));
  }

  @Test
  void onlyOneConcurrentRefundSucceedsForSameOrderVersion() {
    Orders shown = engine.orders().ifVersion(engine.orders().pay(order).orElseThrow().version());
    List<Outcome<Refund>> outcomes =
        ConcurrentCallers.run(8, i -> shown.refundGoodwill(order, Money.of(10)));
    reopen();
    assertThat(outcomes).filteredOn(Outcome::isAccepted).hasSize(1);
    assertThat(StoreInvariants.rows(store.queries(), Table.REFUNDS)).hasSize(1);
  }

  @Test
  void reasonIsStoredWithEachOrderChange() {
    Orders byKim = engine.orders().withReason("김 <kim>");
    order = byKim.place(cart(ada, mug, 2).coupon(issued(ada, 100))).orElseThrow().id();
    byKim.acceptUnpaid(order).orElseThrow();
    var transfer = PaymentEvent.received("bank", Money.of(900));
    engine.payments().withReason("statement 7").record(order, transfer).orElseThrow();
    byKim.ship(order).orElseThrow();
    byKim.ship(order).orElseThrow(); // already shipped, so no second reason is stored
    assertThat(byKim.cancel(order).isAccepted()).isFalse();
    refund(1); // creates version 5, without a reason
    byKim
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 2)), newKey())
        .orElseThrow();
    byKim.returnCoupon(order).orElseThrow();
    OrderId other = engine.orders().withReason("fraud").cancel(place(0)).orElseThrow().id();
    reopen();
    assertThat(engine.orders().details(order).orElseThrow().reasons())
        .extracting(OrderReason::version, OrderReason::change, OrderReason::text)
        .containsExactly(
            tuple(1L, Change.PLACED, "김 <kim>"),
            tuple(2L, Change.ACCEPTED, "김 <kim>"),
            tuple(3L, Change.PAYMENT, "statement 7"),
            tuple(4L, Change.SHIPPED, "김 <kim>"),
            tuple(6L, Change.REFUNDED, "김 <kim>"),
            tuple(7L, Change.COUPON_RETURNED, "김 <kim>"));
    assertThat(engine.orders().details(other).orElseThrow().reasons())
        .containsExactly(new OrderReason(2, Change.CANCELLED, "fraud", START));
    assertBadArgument(() -> engine.orders().withReason("x".repeat(256)), "reason", "255");
  }

  @Test
  void conditionalPriceUpdateIsRejectedAfterConcurrentChange() {
    Money seen = Money.of(500);
    var interleaving = new InterleavingStore(store);
    interleaving.beforeNextCommit(
        () -> engine.catalog().compareAndSetPrice(mug, seen, Money.of(600)).orElseThrow());
    assertThat(engine(interleaving, clock).catalog().compareAndSetPrice(mug, seen, Money.of(700)))
        .isEqualTo(Outcome.rejected(new PriceChanged(mug, seen, Money.of(600))));
    assertThat(engine.catalog().findOption(mug).orElseThrow().price()).isEqualTo(Money.of(600));
  }

  @Test
  void conditionalStockUpdateIsRejectedAfterConcurrentChange() {
    ProductOptionId cup = option(1, 10);
    var interleaving = new InterleavingStore(store);
    Catalog slow = engine(interleaving, clock).catalog();
    interleaving.beforeNextCommit(
        () -> engine.catalog().compareAndSetStock(cup, 10, 50).orElseThrow());
    assertThat(slow.compareAndSetStock(cup, 10, 50))
        .isEqualTo(Outcome.rejected(new StockChanged(cup, 10, 50)));
    interleaving.beforeNextCommit(() -> engine.orders().checkout(cart(ada, cup, 1)).orElseThrow());
    assertThat(slow.compareAndSetStock(cup, 50, 0))
        .isEqualTo(Outcome.rejected(new StockChanged(cup, 50, 49)));
    assertThat(slow.compareAndSetStock(cup, 49, 0).orElseThrow().stock()).isZero();
  }

  @Test
  void subtypeDistinguishesEventsOfSameType() {
    CouponId coupon = coupon(100, 5);
    IssuedCouponId mine = engine.coupons().issue(coupon, ada).orElseThrow().id();
    order = engine.orders().checkout(cart(ada, mug, 1).coupon(mine)).orElseThrow().id();
    engine.orders().ship(order).orElseThrow();
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), newKey())
        .orElseThrow();
    engine.orders().returnCoupon(order).orElseThrow();
    engine.coupons().rename(coupon, "Winter").orElseThrow();
    engine.coupons().changeEnd(coupon, START.plusSeconds(60)).orElseThrow();
    engine.coupons().addQuantity(coupon, 1).orElseThrow();
    engine.catalog().limitPerCustomer(List.of(mug), 9).orElseThrow();
    List<OrderingEvent> events = Collections.synchronizedList(new ArrayList<>());
    assertThat(TestMaintenance.deliverEvents(engine, Delivery.to(events::add))).isPositive();
    assertThat(events).map(OrderingEvent::subtype).containsOnlyNulls();
    assertThat(events)
        .map(OrderingEvent::type)
        .doesNotContain(EventType.STOCK_ADJUSTED)
        .containsOnlyOnce(
            EventType.ORDER_REFUNDED,
            EventType.ORDER_COUPON_RETURNED,
            EventType.COUPON_EXTENDED,
            EventType.COUPON_RENAMED,
            EventType.COUPON_END_CHANGED,
            EventType.PURCHASE_LIMIT_CHANGED);
  }
}
