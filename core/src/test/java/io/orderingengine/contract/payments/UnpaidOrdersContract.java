package io.orderingengine.contract.payments;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotCancellable;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.UserId;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests paying, cancelling and expiring placed orders. */
abstract class UnpaidOrdersContract extends StoreContract {

  @Test
  void placingOrderReservesStockAndCouponWithoutChargingBalance() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    IssuedCouponId coupon = issued(ada, 3);
    Order order = engine.orders().place(cart(ada, red, 2).coupon(coupon)).orElseThrow();
    reopen();
    assertThat(engine.orders().find(order.id())).contains(order);
    assertThat(order.status()).isEqualTo(OrderStatus.PLACED);
    assertThat(order.expiresAt()).isEqualTo(START.plus(UNPAID_FOR));
    assertThat(order.payment().status()).isEqualTo(PaymentStatus.PENDING);
    assertThat(order.payment().paidAt()).isNull();
    assertThat(stock(red)).isEqualTo(3);
    assertThat(balance(ada)).isEqualTo(100);
    assertThat(status(coupon)).isEqualTo(IssuedCouponStatus.USED);
  }

  @Test
  void customPaymentDeadlineOverridesDefault() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    Duration day = Duration.ofDays(1);
    Checkout transfer = cart(ada, red, 1).payWithin(day);
    Order slow = engine.orders().place(transfer, "k").orElseThrow();
    Order quick = engine.orders().place(cart(ada, red, 1)).orElseThrow();
    assertThat(slow.expiresAt()).isEqualTo(START.plus(day));
    assertThat(engine.orders().place(transfer, "k").orElseThrow()).isEqualTo(slow);
    assertRejected(
        () -> engine.orders().place(transfer.payWithin(day.plusDays(1)), "k"), new KeyReused("k"));
    clock.advance(UNPAID_FOR);
    assertThat(expire(engine)).isEqualTo(1);
    assertThat(engine.orders().find(quick.id()).orElseThrow().status())
        .isEqualTo(OrderStatus.CANCELLED);
    clock.set(START.plus(day).minusNanos(1_000));
    assertThat(expire(engine)).isZero();
    clock.set(START.plus(day));
    assertThat(expire(engine)).isEqualTo(1);
  }

  @Test
  void orderWithNoAmountDueIsPaidImmediately() {
    UserId ada = user(0);
    IssuedCouponId coupon = issued(ada, 30);
    Order order = engine.orders().place(cart(ada, option(10, 5), 2).coupon(coupon)).orElseThrow();
    assertThat(order.status()).isEqualTo(OrderStatus.PAID);
    assertThat(order.payment().status()).isEqualTo(PaymentStatus.PAID);
    clock.advance(UNPAID_FOR.multipliedBy(2));
    assertThat(expire(engine)).as("expired orders").isZero();
    reopen();
    assertThat(engine.orders().find(order.id())).contains(order);
  }

  /**
   * A replayed {@code place} returns the order's current state, so the caller must check whether it
   * still awaits payment.
   */
  @Test
  void stateFollowsPaymentReturnsAndCancellation() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    Order order = engine.orders().place(cart(ada, red, 2), "cart").orElseThrow();
    assertThat(order.state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    Order paid = engine.orders().pay(order.id()).orElseThrow();

    assertThat(paid.state()).as("a paid order").isEqualTo(OrderState.AWAITING_SHIPMENT);
    engine
        .orders()
        .grantRefund(order.id(), NewRefund.empty().item(ReturnedItem.toStock(red, 1)), newKey())
        .orElseThrow();
    assertThat(find(order).state())
        .as("a partly returned order")
        .isEqualTo(OrderState.AWAITING_SHIPMENT);
    engine
        .orders()
        .grantRefund(order.id(), NewRefund.empty().item(ReturnedItem.toStock(red, 1)), newKey())
        .orElseThrow();
    assertThat(find(order).state()).as("a returned order").isEqualTo(OrderState.REFUNDED);
    engine.orders().cancel(order.id()).orElseThrow();
    Order again = engine.orders().place(cart(ada, red, 2), "cart").orElseThrow();
    assertThat(again.id()).isEqualTo(order.id());
    assertThat(again.state()).isEqualTo(OrderState.CANCELLED);
  }

  private Order find(Order order) {
    return engine.orders().find(order.id()).orElseThrow();
  }

  private IssuedCouponStatus status(IssuedCouponId coupon) {
    return engine.coupons().findIssued(coupon).orElseThrow().status();
  }

  private Order placed(UserId user, long price) {
    return engine.orders().place(cart(user, option(price, 5), 1)).orElseThrow();
  }

  /**
   * A row that was updated while the clock was ahead keeps its future timestamp. New deadlines must
   * not be calculated from that timestamp.
   */
  @Test
  void futureTimestampsInRowsDoNotExtendDeadlines() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    CouponId coupon = coupon(1, 5);
    clock.advance(Duration.ofDays(365));
    engine.orders().checkout(cart(ada, red, 1)).orElseThrow();
    engine.coupons().issue(coupon, user(0)).orElseThrow();
    clock.set(START);
    Order order = engine.orders().place(cart(ada, red, 1)).orElseThrow();
    assertThat(order.expiresAt()).isEqualTo(START.plus(UNPAID_FOR));
    Duration validity = engine.coupons().find(coupon).orElseThrow().validity();
    assertThat(engine.coupons().issue(coupon, ada).orElseThrow().expiresAt())
        .isEqualTo(START.plus(validity));
  }

  @Test
  void payingDebitsBalanceAndMarksOrderAsPaid() {
    UserId ada = user(100);
    IssuedCouponId coupon = issued(ada, 3);
    Order order = engine.orders().place(cart(ada, option(10, 5), 2).coupon(coupon)).orElseThrow();
    clock.advance(Duration.ofMinutes(5));
    Order paid = engine.orders().forUser(ada).pay(order.id()).orElseThrow();
    reopen();
    assertThat(engine.orders().find(order.id())).contains(paid);
    assertThat(paid.status()).isEqualTo(OrderStatus.PAID);
    assertThat(paid.version()).isEqualTo(2);
    assertThat(paid.payment().status()).isEqualTo(PaymentStatus.PAID);
    assertThat(paid.payment().paidAt()).isEqualTo(START.plus(Duration.ofMinutes(5)));
    assertThat(balance(ada)).isEqualTo(83);
    BalanceEntry debit = engine.balances().history(ada, PageRequest.newestFirst(1)).items().get(0);
    assertThat(debit.amount()).isEqualTo(Money.of(-17));
    assertThat(debit.issuedCouponId()).isEqualTo(coupon);
  }

  @Test
  void paymentIsRejectedIfOrderIsUnknownBalanceIsLowOrStatusIsWrong() {
    UserId ada = user(10);
    UserId bob = user(10);
    Order order = placed(ada, 11);
    OrderId unknown = OrderId.of(Long.MAX_VALUE);
    assertRejected(() -> engine.orders().pay(unknown), new OrderNotFound(unknown));
    assertRejected(
        () -> engine.orders().forUser(bob).pay(order.id()), new OrderNotFound(order.id()));
    assertRejected(
        () -> engine.orders().forUser(ada).pay(order.id()),
        new InsufficientBalance(ada, Money.of(11), Money.of(10)));
    engine.balances().topUp(ada, Money.of(1)).orElseThrow();
    engine.orders().pay(order.id()).orElseThrow();
    assertRejected(
        () -> engine.orders().pay(order.id()), new NotPayable(order.id(), OrderStatus.PAID));
    engine.orders().cancel(order.id()).orElseThrow();
    assertRejected(
        () -> engine.orders().pay(order.id()), new NotPayable(order.id(), OrderStatus.CANCELLED));
  }

  @Test
  void orderIsPayableOnlyBeforeItsDeadline() {
    UserId ada = user(100);
    Order inTime = placed(ada, 1);
    Order late = placed(ada, 1);
    clock.advance(UNPAID_FOR.minusNanos(1_000));
    assertThat(engine.orders().pay(inTime.id()).isAccepted()).isTrue();
    clock.advance(Duration.ofNanos(1_000));
    assertRejected(
        () -> engine.orders().pay(late.id()), new NotPayable(late.id(), OrderStatus.PLACED));
  }

  @Test
  void paymentAndCancellationAreAppliedOncePerIdempotencyKey() {
    UserId ada = user(100);
    Order order = placed(ada, 10);
    String key = "k";
    Order paid = engine.orders().forUser(ada).pay(order.id(), key).orElseThrow();
    assertThat(engine.orders().forUser(ada).pay(order.id(), key).orElseThrow()).isEqualTo(paid);
    assertRejected(
        () -> engine.orders().pay(order.id(), key), new NotPayable(order.id(), OrderStatus.PAID));
    Order cancelled = engine.orders().forUser(ada).cancel(order.id(), key).orElseThrow();
    reopen();
    assertThat(engine.orders().forUser(ada).cancel(order.id(), key).orElseThrow())
        .isEqualTo(cancelled);
    assertThat(engine.orders().forUser(ada).pay(order.id(), key).orElseThrow())
        .isEqualTo(cancelled);
    assertThat(balance(ada)).isEqualTo(100);
  }

  @Test
  void cancellingPaidOrderRestoresStockBalanceAndCoupon() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    IssuedCouponId coupon = issued(ada, 3);
    Order order = engine.orders().checkout(cart(ada, red, 2).coupon(coupon)).orElseThrow();
    clock.advance(Duration.ofMinutes(5));
    Order cancelled = engine.orders().forUser(ada).cancel(order.id()).orElseThrow();
    reopen();
    assertThat(engine.orders().find(order.id())).contains(cancelled);
    assertThat(cancelled.status()).isEqualTo(OrderStatus.CANCELLED);
    assertThat(cancelled.payment().status()).isEqualTo(PaymentStatus.REFUNDED);
    assertThat(cancelled.payment().paidAt()).isEqualTo(START);
    assertThat(stock(red)).isEqualTo(5);
    assertThat(balance(ada)).isEqualTo(100);
    assertThat(status(coupon)).isEqualTo(IssuedCouponStatus.ISSUED);
    BalanceEntry refund = engine.balances().history(ada, PageRequest.newestFirst(1)).items().get(0);
    assertThat(refund.type()).isEqualTo(BalanceEntryType.REFUND);
    assertThat(refund.amount()).isEqualTo(Money.of(17));
    assertThat(refund.issuedCouponId()).isNull();
    assertThat(engine.orders().checkout(cart(ada, red, 5).coupon(coupon)).isAccepted()).isTrue();
  }

  @Test
  void cancellingUnpaidOrderLeavesBalanceUnchanged() {
    UserId ada = user(100);
    Order order = placed(ada, 10);
    Order cancelled = engine.orders().cancel(order.id()).orElseThrow();
    assertThat(cancelled.payment().status()).isEqualTo(PaymentStatus.CANCELLED);
    assertThat(engine.balances().history(ada, PageRequest.oldestFirst(9)).items()).hasSize(1);
  }

  @Test
  void cancellationIsRejectedIfOrderIsNotFoundOrAlreadyCancelled() {
    UserId ada = user(100);
    Order order = placed(ada, 10);
    OrderId unknown = OrderId.of(Long.MAX_VALUE);
    UserId bob = user(1);
    assertRejected(() -> engine.orders().cancel(unknown), new OrderNotFound(unknown));
    assertRejected(
        () -> engine.orders().forUser(bob).cancel(order.id()), new OrderNotFound(order.id()));
    engine.orders().cancel(order.id()).orElseThrow();
    assertRejected(
        () -> engine.orders().cancel(order.id()),
        new NotCancellable(order.id(), OrderStatus.CANCELLED));
  }

  @Test
  void cancellationIsRejectedIfRefundWouldOverflowBalance() {
    UserId ada = user(Long.MAX_VALUE);
    Order order = engine.orders().checkout(cart(ada, option(10, 5), 1)).orElseThrow();
    engine.balances().topUp(ada, Money.of(1)).orElseThrow();
    assertRejected(
        () -> engine.orders().cancel(order.id()), new AmountOutOfRange("balance", Money.of(10)));
  }

  @Test
  void cancellationDoesNotReviveExpiredCoupon() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    IssuedCouponId coupon = issued(ada, 3);
    Order order = engine.orders().checkout(cart(ada, red, 1).coupon(coupon)).orElseThrow();
    clock.advance(NewCoupon.DEFAULT_VALIDITY);
    engine.orders().cancel(order.id()).orElseThrow();
    assertThat(status(coupon)).isEqualTo(IssuedCouponStatus.EXPIRED);
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 1).coupon(coupon)),
        new CouponExpired(coupon, clock.instant()));
  }

  @Test
  void unpaidOrdersExpireAtTheirDeadlines() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 10);
    List<OrderId> placed =
        IntStream.range(0, 5).mapToObj(i -> placeAfterASecond(ada, red)).toList();
    Order paid = engine.orders().pay(placed.get(1)).orElseThrow();
    engine.orders().cancel(placed.get(2)).orElseThrow();
    assertThat(expire(engine)).isZero();
    assertThat(store.queries().expiredOrders(START.plus(Duration.ofDays(1)), 10))
        .extracting(rows -> OrderId.of(rows.order().id()))
        .containsExactly(placed.get(0), placed.get(3), placed.get(4));
    clock.set(START.plusSeconds(4).plus(UNPAID_FOR));
    assertThat(expire(engine)).isEqualTo(2);
    assertThat(status(placed.get(0))).isEqualTo(OrderStatus.CANCELLED);
    assertThat(status(placed.get(3))).isEqualTo(OrderStatus.CANCELLED);
    assertThat(expire(engine)).isZero();
    reopen();
    assertThat(engine.orders().find(paid.id())).contains(paid);
    assertThat(status(placed.get(4))).isEqualTo(OrderStatus.PLACED);
    assertThat(stock(red)).isEqualTo(8);
    clock.advance(Duration.ofSeconds(1));
    assertThat(expire(engine)).isEqualTo(1);
  }

  private OrderId placeAfterASecond(UserId user, ProductOptionId option) {
    clock.advance(Duration.ofSeconds(1));
    return engine.orders().place(cart(user, option, 1)).orElseThrow().id();
  }

  private OrderStatus status(OrderId order) {
    return engine.orders().find(order).orElseThrow().status();
  }

  @Test
  void onlyOneCallSucceedsWhenPaymentRacesWithConditionalCancellation() {
    UserId ada = user(1_000);
    ProductOptionId red = option(10, 100);
    for (int i = 0; i < 20; i++) {
      Order placed = engine.orders().place(cart(ada, red, 1)).orElseThrow();
      OrderId order = placed.id();
      List<Boolean> accepted =
          ConcurrentCallers.run(
              2,
              caller ->
                  (caller == 0
                          ? engine.orders().pay(order)
                          : engine.orders().ifVersion(placed.version()).cancel(order))
                      .isAccepted());
      assertThat(accepted).as("paid, cancelled").containsExactlyInAnyOrder(true, false);
    }
  }
}
