package io.orderingengine.contract.coupons;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.ColumnValues;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.event.EventType;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotReturned;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code returnCoupon}, which restores the coupon of a fully returned order. The clock is
 * frozen, so that the engine cannot use timestamps to determine which order used a coupon.
 */
abstract class CouponReturnsContract extends StoreContract {
  private UserId ada;
  private ProductOptionId red;
  private IssuedCouponId coupon;

  @BeforeEach
  void openShop() {
    ada = user(1_000);
    red = option(10, 100);
    coupon = issued(ada, 5);
  }

  private OrderId checkout() {
    return engine.orders().checkout(cart(ada, red, 2).coupon(coupon)).orElseThrow().id();
  }

  private void refund(OrderId order, long units) {
    List<ReturnedItem> items = List.of(ReturnedItem.toStock(red, units));
    engine.orders().grantRefund(order, NewRefund.empty().items(items), newKey()).orElseThrow();
  }

  /** Creates an order with the coupon, ships it, and refunds all its units. */
  private OrderId returnedOrder() {
    OrderId order = checkout();
    engine.orders().ship(order).orElseThrow();
    refund(order, 2);
    return order;
  }

  private IssuedCoupon currentCoupon() {
    return engine.coupons().findIssued(coupon).orElseThrow();
  }

  @Test
  void couponOfReturnedOrderCanBeUsedAgain() {
    OrderId order = returnedOrder();
    assertThat(currentCoupon().status()).isEqualTo(IssuedCouponStatus.USED);
    Order after = engine.orders().returnCoupon(order).orElseThrow();
    reopen();
    assertThat(engine.orders().find(order)).contains(after);
    assertThat(after.issuedCouponId()).isNull();
    assertThat(after.discountAmount()).isEqualTo(Money.of(5));
    assertThat(currentCoupon().status()).isEqualTo(IssuedCouponStatus.ISSUED);
    assertThat(currentCoupon().usedAt()).isNull();

    OrderId next = checkout();
    List<Row> rows = rows();
    assertThat(engine.orders().returnCoupon(order).orElseThrow()).isEqualTo(after);
    assertThat(rows()).as("rows after a repeated call").isEqualTo(rows);
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 1).coupon(coupon)),
        new CouponAlreadyUsed(coupon));
    engine.orders().cancel(next).orElseThrow();
    assertThat(currentCoupon().status()).isEqualTo(IssuedCouponStatus.ISSUED);
  }

  @Test
  void expiredCouponStaysExpiredWhenReturned() {
    OrderId order = returnedOrder();
    clock.advance(Duration.ofDays(366));
    engine.orders().returnCoupon(order).orElseThrow();
    assertThat(currentCoupon().status()).isEqualTo(IssuedCouponStatus.EXPIRED);
  }

  @Test
  void couponIsReturnedOnlyIfOrderIsShippedAndFullyRefunded() {
    OrderId order = checkout();
    assertRejected(() -> engine.orders().returnCoupon(order), new NotReturned(order, null, 2));
    engine.orders().ship(order).orElseThrow();
    refund(order, 1);
    assertRejected(() -> engine.orders().returnCoupon(order), new NotReturned(order, START, 1));
    refund(order, 1);
    engine.orders().returnCoupon(order).orElseThrow();

    OrderId unshipped = checkout();
    refund(unshipped, 2);
    assertRejected(
        () -> engine.orders().returnCoupon(unshipped), new NotReturned(unshipped, null, 0));
    engine.orders().cancel(unshipped).orElseThrow();
    OrderId next = checkout();
    assertRejected(
        () -> engine.orders().returnCoupon(unshipped), new NotReturned(unshipped, null, 0));
    assertThat(engine.orders().find(next).orElseThrow().issuedCouponId()).isEqualTo(coupon);
    OrderId unknown = OrderId.of(Long.MAX_VALUE);
    assertRejected(() -> engine.orders().returnCoupon(unknown), new OrderNotFound(unknown));
  }

  @Test
  void returningCouponDoesNothingIfOrderHasNoCoupon() {
    OrderId order = engine.orders().checkout(cart(ada, red, 1)).orElseThrow().id();
    engine.orders().ship(order).orElseThrow();
    refund(order, 1);
    Order before = engine.orders().find(order).orElseThrow();
    assertThat(engine.orders().returnCoupon(order).orElseThrow()).isEqualTo(before);
  }

  /**
   * The test writes the cancellation directly to the store. This simulates the library's first
   * version, which had no shipments and could therefore cancel a shipped order.
   */
  @Test
  void cancelledOrderCannotReleaseCouponThatWasUsedAgain() {
    OrderId order = returnedOrder();
    OrderRow shipped = store.queries().find(Table.ORDERS, order.value());
    IssuedCouponRow used = store.queries().find(Table.ISSUED_COUPONS, coupon.value());
    OrderRow cancelled =
        ColumnValues.with(
            Table.ORDERS,
            shipped,
            Map.of("status", OrderStatus.CANCELLED, "version", shipped.version() + 1));
    long event = store.reserveIds(1);
    store.commit(
        Changes.builder()
            .insert(
                Table.EVENTS,
                EventRow.about(
                    event,
                    EventType.ORDER_CANCELLED,
                    order.value(),
                    ada.value(),
                    cancelled.paymentAmount(),
                    cancelled.version(),
                    START))
            .update(Table.ORDERS, shipped, cancelled)
            .update(Table.ISSUED_COUPONS, used, used.with(IssuedCouponStatus.ISSUED, null))
            .build());
    reopen();
    checkout();
    engine.orders().returnCoupon(order).orElseThrow();
    assertThat(currentCoupon().status()).isEqualTo(IssuedCouponStatus.USED);
  }

  /**
   * The slow caller reads the order. Before it commits, another caller returns the coupon and the
   * user spends the coupon again.
   */
  @Test
  void slowCallerCannotReleaseCouponThatWasUsedAgain() {
    OrderId order = returnedOrder();
    var interleaving = new InterleavingStore(store);
    interleaving.beforeNextCommit(
        () -> {
          engine.orders().returnCoupon(order).orElseThrow();
          checkout();
        });
    assertThat(engine(interleaving, clock).orders().returnCoupon(order).isAccepted()).isTrue();
    assertThat(interleaving.guardFailures()).as("guard failures").isEqualTo(1);
    assertThat(currentCoupon().status()).isEqualTo(IssuedCouponStatus.USED);
  }

  /** Four callers return the coupon while four other callers try to spend it. */
  @Test
  void concurrentCouponReturnsReleaseCouponOnlyOnce() {
    for (int i = 0; i < 10; i++) {
      OrderId order = returnedOrder();
      List<Outcome<Order>> outcomes =
          ConcurrentCallers.run(
              8,
              caller ->
                  caller < 4
                      ? engine.orders().returnCoupon(order)
                      : engine.orders().checkout(cart(ada, red, 1).coupon(coupon)));
      assertThat(outcomes.subList(0, 4)).allMatch(Outcome::isAccepted);
      assertThat(outcomes.subList(4, 8))
          .filteredOn(Outcome::isAccepted)
          .hasSizeLessThanOrEqualTo(1);
      outcomes.subList(4, 8).stream()
          .filter(Outcome::isAccepted)
          .forEach(next -> engine.orders().cancel(next.orElseThrow().id()).orElseThrow());
      assertThat(currentCoupon().status()).isEqualTo(IssuedCouponStatus.ISSUED);
    }
  }
}
