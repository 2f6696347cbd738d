package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests that a change by an engine whose clock is four minutes fast moves no deadline. */
final class DeadlinesWithClockSkewTest {
  private static final Money PRICE = Money.of(1_000);
  private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final InMemoryStore store = InMemoryStore.create();
  private final SettableClock clock = SettableClock.at(START);
  @AutoClose private final OrderingEngine correct = engine(clock);
  @AutoClose private final OrderingEngine fast = engine(Clock.offset(clock, Duration.ofMinutes(4)));

  private final UserId ada = correct.users().register(NewUser.named("Ada")).orElseThrow().id();
  private final ProductOptionId mug =
      correct.catalog().add(NewProduct.named("Mug", PRICE, 9)).orElseThrow().onlyOption().id();
  private final Checkout cart = Checkout.by(ada).item(mug, 1);

  private OrderingEngine engine(Clock own) {
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(store)
        .clock(own)
        .unpaidOrdersExpireAfter(MINUTE)
        .refundHandler(request -> "unused")
        .build();
  }

  private OrderId place() {
    return correct.orders().place(cart).orElseThrow().id();
  }

  private CouponId coupon(NewCoupon terms) {
    return correct.coupons().create(terms).orElseThrow().id();
  }

  private static NewCoupon forOneMinute() {
    return NewCoupon.of(Money.of(1), 9).validFor(MINUTE).issueUntil(START.plus(MINUTE));
  }

  @Test
  void orderCanBePaidUntilItsDeadline() {
    OrderId order = place();
    fast.balances().topUp(ada, PRICE).orElseThrow();

    assertThat(correct.orders().pay(order).orElseThrow().toPay()).isEqualTo(Money.ZERO);
  }

  @Test
  void deadlineOfANewOrderFollowsTheClock() {
    fast.balances().topUp(ada, PRICE).orElseThrow();

    assertThat(correct.orders().place(cart.fromBalance(Money.of(1))).orElseThrow().expiresAt())
        .isEqualTo(START.plus(MINUTE));
    clock.advance(MINUTE);
    assertThat(correct.audit().drifts()).isEmpty();
  }

  @Test
  void couponCanBeUsedAtCheckoutUntilItExpires() {
    IssuedCouponId held = correct.coupons().issue(coupon(forOneMinute()), ada).orElseThrow().id();
    fast.balances().topUp(ada, PRICE).orElseThrow();

    assertThat(correct.orders().checkout(cart.coupon(held)).isAccepted()).isTrue();
  }

  @Test
  void couponCanBeAppliedUntilItExpires() {
    IssuedCouponId held = correct.coupons().issue(coupon(forOneMinute()), ada).orElseThrow().id();
    OrderId order = fast.orders().place(cart).orElseThrow().id();

    assertThat(correct.orders().applyCoupon(order, held).isAccepted()).isTrue();
  }

  @Test
  void couponCanBeClaimedUntilItClosesAndGetsItsOwnValidity() {
    CouponId coupon = coupon(forOneMinute());
    fast.balances().topUp(ada, PRICE).orElseThrow();

    correct.orders().checkout(cart.claimCoupon(coupon)).orElseThrow();

    assertThat(store.queries().chunk(Table.ISSUED_COUPONS, 0, 9))
        .extracting(IssuedCouponRow::expiredAt)
        .containsExactly(START.plus(MINUTE));
  }

  @Test
  void openPaymentOfACancelledOrderIsCheckedAtOnce() {
    OrderId order = fast.orders().place(cart).orElseThrow().id();
    correct.payments().open(order, "card").orElseThrow();

    correct.orders().cancel(order).orElseThrow();

    assertThat(StoreInvariants.rows(store.queries(), Table.OPEN_PAYMENTS))
        .extracting(OpenPaymentRow::checkAt)
        .containsExactly(START);
  }

  private OrderId withPendingRefund() {
    OrderId order = place();
    correct.payments().record(order, PaymentEvent.received("card", PRICE)).orElseThrow();
    correct.orders().refundGoodwill(order, Money.of(1)).orElseThrow();
    return order;
  }

  @Test
  void backoffOfARefundFollowsTheClock() {
    OrderId order = withPendingRefund();
    fast.orders().ship(order).orElseThrow();
    RefundHandler failing =
        request -> {
          throw new IllegalStateException("the provider is down");
        };

    assertThat(TestMaintenance.trySendRefunds(correct, failing).failures()).hasSize(1);

    RepaymentRow refund = StoreInvariants.rows(store.queries(), Table.REPAYMENTS).get(0);
    assertThat(refund.retryAt()).as("the end of the lease").isEqualTo(START.plusSeconds(300));
  }

  @Test
  void leaseOfARefundDoesNotEndEarly() {
    OrderId order = withPendingRefund();
    var wasPaidTwice = new AtomicBoolean(true);
    RefundHandler slow =
        request -> {
          RepaymentRow refund = StoreInvariants.rows(store.queries(), Table.REPAYMENTS).get(0);
          clock.set(refund.claimedUntil().minusSeconds(1));
          fast.orders().ship(order).orElseThrow();
          wasPaidTwice.set(correct.payments().recordManualRefund(refund.id()).isAccepted());
          return "refund";
        };

    assertThat(TestMaintenance.sendRefunds(correct, slow)).isOne();

    assertThat(wasPaidTwice).isFalse();
  }
}
