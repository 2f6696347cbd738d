package io.orderingengine.contract.coupons;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.event.EventType;
import io.orderingengine.order.NotAwaitingPayment;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what a payment page does with an unpaid order of 1,000: typing a code, and paying with it.
 */
abstract class PayingWithCouponContract extends AbstractInvoiceContract {

  private long left(CouponId code) {
    return engine.coupons().find(code).orElseThrow().remaining();
  }

  @Test
  void tooLittleBalanceLeavesTheCouponUnused() {
    engine.balances().withdraw(ada, Money.of(4_500)).orElseThrow();
    IssuedCouponId held = issued(ada, 100);
    CouponId code = coupon(100, 1);
    var poor = new InsufficientBalance(ada, Money.of(900), Money.of(500));

    assertRejected(() -> engine.orders().payWithCoupon(order, held, "k"), poor);
    assertRejected(() -> engine.orders().payWithCoupon(order, code, "k"), poor);
  }

  @ParameterizedTest
  @CsvSource({"100, 0, 900", "100, 400, 900", "800, 400, 200", "1500, 0, 0", "1500, 400, 0"})
  void couponAndBalancePayTogether(long discount, long paidEarlier, long price) {
    order = place(paidEarlier);
    IssuedCouponId coupon = issued(ada, discount);

    Order paid = engine.orders().forUser(ada).payWithCoupon(order, coupon, "k").orElseThrow();

    assertThat(paid.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(paid.paymentAmount()).isEqualTo(Money.of(price));
    assertThat(balance(ada)).isEqualTo(5_000 - price);
    assertThat(isUsable(coupon)).isFalse();
    assertThat(history()).endsWith(OrderHistoryType.COUPON_CHANGED, OrderHistoryType.PAID);
    assertThat(events()).endsWith(EventType.ORDER_MONEY_CHANGED, EventType.ORDER_PAID);
    assertThat(totals().revenue().total()).isEqualTo(Money.of(price));
    assertThat(engine.orders().forUser(ada).payWithCoupon(order, coupon, "k").wasReplayed())
        .isTrue();
    IssuedCouponId other = issued(ada, 1);
    assertRejected(
        () -> engine.orders().forUser(ada).payWithCoupon(order, other, "k"), new KeyReused("k"));
    assertRejected(() -> engine.orders().forUser(ada).pay(order, "k"), new KeyReused("k"));
  }

  @Test
  void balancePaysOnlyWhatACardHasLeft() {
    CouponId code = coupon(100, 1);
    engine.orders().claimCoupon(order, code).orElseThrow();
    received("card", 400);
    assertThat(engine.orders().payWithCoupon(order, code, "k").orElseThrow().heldFromBalance())
        .isEqualTo(Money.of(500));
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
  }

  @Test
  void orderThatHasTheCouponIsOnlyPaid() {
    CouponId code = coupon(100, 1);
    engine.orders().claimCoupon(order, code).orElseThrow();
    assertThat(engine.orders().payWithCoupon(order, code, "k").orElseThrow().heldFromBalance())
        .isEqualTo(Money.of(900));
    assertThat(history()).containsOnlyOnce(OrderHistoryType.COUPON_CHANGED);
  }

  @ParameterizedTest
  @CsvSource({"100, true", "100, false", "1000, true", "1000, false"})
  @Tag("storage")
  void oneOfThreeCallersPays(long discount, boolean claims) {
    CouponId code = coupon(discount, 1);
    IssuedCouponId held = issued(ada, discount);

    List<Outcome<Order>> outcomes =
        ConcurrentCallers.run(
            3,
            i ->
                claims
                    ? engine.orders().payWithCoupon(order, code, "k" + i)
                    : engine.orders().payWithCoupon(order, held, "k" + i));

    var paid = new NotPayable(order, OrderStatus.PAID);
    assertThat(outcomes.stream().flatMap(outcome -> outcome.rejection().stream()))
        .containsExactly(paid, paid);
    reopen();
    assertThat(balance(ada)).isEqualTo(4_000 + discount);
  }

  @Test
  @Tag("storage")
  void codeTypedAfterPlaceIsFreeAgainWhenTheOrderExpires() {
    CouponId code = coupon(100, 1);
    assertThat(engine.orders().forUser(ada).claimCoupon(order, code).orElseThrow().toPay())
        .isEqualTo(Money.of(900));
    OrderId second =
        engine
            .orders()
            .place(cart(user(0), mug, 1).payWithin(Duration.ofDays(1)))
            .orElseThrow()
            .id();
    assertRejected(() -> engine.orders().claimCoupon(second, code), new CouponSoldOut(code));

    clock.advance(UNPAID_FOR);
    assertThat(expire(engine)).isOne();

    assertThat(engine.orders().claimCoupon(second, code).orElseThrow().toPay())
        .isEqualTo(Money.of(400));
  }

  @Test
  @Tag("storage")
  void orderSwitchesBackToACodeByClaimingItAgain() {
    CouponId code = coupon(100, 1);
    order = engine.orders().place(cart(ada, mug, 2).claimCoupon(code)).orElseThrow().id();
    IssuedCouponId other = issued(ada, 300);
    engine.orders().applyCoupon(order, other).orElseThrow();
    assertThat(left(code)).isOne();

    Order back = engine.orders().claimCoupon(order, code).orElseThrow();

    assertThat(back.toPay()).isEqualTo(Money.of(900));
    assertThat(left(code)).isZero();
    assertThat(isUsable(other)).isTrue();
    assertThat(engine.orders().claimCoupon(order, code).orElseThrow()).isEqualTo(back);
    assertThat(ids(engine.orders().page(OrderQuery.all().withCoupon(code), PAGE)))
        .containsExactly(order);
  }

  @Test
  void codeOfAPaidOrderStaysTheCustomers() {
    CouponId code = coupon(100, 1);
    Order paid = engine.orders().payWithCoupon(order, code, "k").orElseThrow();
    cancel();
    assertThat(left(code)).isZero();
    assertThat(isUsable(Objects.requireNonNull(paid.issuedCouponId()))).isTrue();
  }

  @Test
  void stateOfTheOrderPrecedesASoldOutCode() {
    CouponId code = coupon(100, 1);
    engine.coupons().issue(code, user(0)).orElseThrow();
    engine.orders().pay(order).orElseThrow();
    assertRejected(
        () -> engine.orders().payWithCoupon(order, code, "k"),
        new NotPayable(order, OrderStatus.PAID));
    assertRejected(
        () -> engine.orders().claimCoupon(order, code),
        new NotAwaitingPayment(order, OrderState.AWAITING_SHIPMENT));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("storage")
  void claimThatOvertakesTheEndOfItsOrderIsReleased(boolean expires) {
    CouponId code = coupon(100, 1);
    var overtaken = new InterleavingStore(fixture.open());
    var later = new ContractClock(START.plus(UNPAID_FOR));
    try (OrderingEngine slow = engine(overtaken, later)) {
      overtaken.beforeNextCommit(() -> engine.orders().claimCoupon(order, code).orElseThrow());
      if (expires) {
        expire(slow);
      } else {
        slow.orders().cancel(order).orElseThrow();
      }
    }
    assertThat(history()).contains(OrderHistoryType.COUPON_CHANGED);
    assertThat(current().status()).isEqualTo(OrderStatus.CANCELLED);
    assertThat(left(code)).isOne();
  }
}
