package io.orderingengine.contract.coupons;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponNotFound;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.order.NotAwaitingPayment;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests applying, replacing and removing the coupon of an unpaid order. */
abstract class CouponChangesContract extends AbstractLedgerContract {
  private Order apply(IssuedCouponId coupon) {
    return engine.orders().forUser(ada).applyCoupon(order, coupon).orElseThrow();
  }

  private IssuedCouponStatus status(IssuedCouponId coupon) {
    return Objects.requireNonNull(store.queries().find(Table.ISSUED_COUPONS, coupon.value()))
        .status();
  }

  private IssuedCouponId percent(int percent) {
    CouponId coupon = engine.coupons().create(NewCoupon.percent(percent, 1)).orElseThrow().id();
    return engine.coupons().issue(coupon, ada).orElseThrow().id();
  }

  private static List<Object> amounts(Order order) {
    return List.of(
        order.state(),
        order.totalAmount(),
        order.discountAmount(),
        order.paymentAmount(),
        order.payment().amount(),
        order.balanceAmount(),
        order.toPay(),
        order.items().stream().map(OrderItem::discountShare).toList());
  }

  @Test
  void amountsAreTheSameWhetherCouponIsAppliedAtPlacementOrLater() {
    ProductOptionId plate = option(333, 1_000);
    var random = new Random(73);
    for (int round = 0; round < 6; round++) {
      Checkout cart =
          cart(ada, mug, 1 + random.nextInt(3))
              .item(plate, 1 + random.nextInt(3))
              .addDiscount(plate, Money.of(random.nextInt(400)))
              .addDiscount(Money.of(random.nextInt(300)))
              .addCharge(mug, Money.of(random.nextInt(90)))
              .addFee(Money.of(1 + random.nextInt(90)))
              .fromBalance(Money.of(random.nextInt(50)));
      int percent = 1 + random.nextInt(90);
      Order plain = engine.orders().place(cart).orElseThrow();
      Order expected = engine.orders().place(cart.coupon(percent(percent))).orElseThrow();
      order = engine.orders().place(cart.coupon(issued(ada, 77))).orElseThrow().id();
      engine.catalog().changePrice(plate, Money.of(334 + round)).orElseThrow();

      assertThat(amounts(apply(percent(percent))))
          .isEqualTo(amounts(expected))
          .isEqualTo(amounts(current()));
      assertThat(amounts(engine.orders().removeCoupon(order).orElseThrow()))
          .isEqualTo(amounts(plain));
    }
  }

  @Test
  void couponWithoutDiscountNeedsACartThatReplacesTheOrder() {
    CouponId campaign = engine.coupons().create(NewCoupon.withoutDiscount(2)).orElseThrow().id();
    var orders = engine.orders();
    var rejection = new CouponNotChangeable(order, CouponNotChangeable.Cause.NO_DISCOUNT);

    assertRejected(() -> orders.claimCoupon(order, campaign), rejection);
    IssuedCouponId mine = engine.coupons().issue(campaign, ada).orElseThrow().id();
    assertRejected(() -> orders.applyCoupon(order, mine), rejection);
    assertRejected(() -> orders.payWithCoupon(order, mine, "pay"), rejection);

    Checkout cart = cart(ada, mug, 1).coupon(mine).addDiscount(Money.of(1));
    Order next = orders.place(cart.replacing(order)).orElseThrow();
    assertThat(orders.applyCoupon(next.id(), mine).orElseThrow()).isEqualTo(next);
    assertThat(orders.payWithCoupon(next.id(), mine, "pay").orElseThrow().issuedCouponId())
        .isEqualTo(mine);
  }

  @Test
  void replacedCouponIsReleasedAndNewCouponIsUsed() {
    IssuedCouponId first = issued(ada, 100);
    CouponId campaign = coupon(200, 1);
    IssuedCouponId second = engine.coupons().issue(campaign, ada).orElseThrow().id();
    apply(first);

    Order changed = apply(second);

    assertThat(apply(second)).isEqualTo(changed);
    assertThat(List.of(status(first), status(second)))
        .containsExactly(IssuedCouponStatus.ISSUED, IssuedCouponStatus.USED);
    assertThat(
            engine
                .orders()
                .page(OrderQuery.all().withCoupon(campaign), PageRequest.oldestFirst(9))
                .items())
        .containsExactly(changed);
    cancel();
    assertThat(status(second)).isEqualTo(IssuedCouponStatus.ISSUED);
  }

  @Test
  void excessIsReturnedToBalanceWhenCouponLowersThePrice() {
    order = place(900);
    IssuedCouponId coupon = issued(ada, 300);

    Order paid = apply(coupon);

    assertThat(paid.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(balance(ada)).isEqualTo(4_300);
    assertThat(apply(coupon)).isEqualTo(paid);
    cancel();
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  @Test
  void amountPaidFromBalanceIsCappedAtDiscountedPrice() {
    order = place(900);

    apply(issued(ada, 300));

    assertThat(store.queries().find(Table.ORDERS, order.value()))
        .extracting(OrderRow::chosenBalanceAmount)
        .isEqualTo(700L);
  }

  @Test
  void payingTheUndiscountedPriceIsAnOverpayment() {
    apply(issued(ada, 300));

    assertThat(received("c", 1_000).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(pendingRefunds()).containsExactly("c 300");
  }

  @Test
  void couponCannotBeChangedIfOrderIsPartlyPaidOrAcceptedOrOverdue() {
    IssuedCouponId coupon = issued(ada, 100);
    Supplier<Outcome<Order>> change = () -> engine.orders().applyCoupon(order, coupon);

    received("c", 1);
    assertRejected(change, new CouponNotChangeable(order, CouponNotChangeable.Cause.PARTLY_PAID));
    order = place(0);
    engine.orders().acceptUnpaid(order).orElseThrow();
    assertRejected(change, new NotAwaitingPayment(order, OrderState.AWAITING_SHIPMENT));
    order = place(0);
    clock.advance(UNPAID_FOR);
    assertRejected(change, new NotPayable(order, OrderStatus.PLACED));
  }

  @Test
  void previousCouponIsKeptWhenChangeIsRejected() {
    apply(issued(ada, 100));
    UserId bob = user(0);
    IssuedCouponId foreign = issued(bob, 500);

    assertRejected(
        () -> engine.orders().applyCoupon(order, foreign), new IssuedCouponNotFound(foreign));
    assertRejected(
        () -> engine.orders().forUser(bob).applyCoupon(order, foreign), new OrderNotFound(order));
  }

  @Test
  void couponCannotBeChangedIfDiscountedOrderStoresNoOwnDiscount() {
    IssuedCouponId coupon = issued(ada, 100);
    clearOwnDiscountColumn();
    assertThat(apply(coupon).toPay()).isEqualTo(Money.of(900));
    clearOwnDiscountColumn();

    assertRejected(
        () -> engine.orders().removeCoupon(order),
        new CouponNotChangeable(order, CouponNotChangeable.Cause.UNKNOWN_DISCOUNTS));
  }

  @Test
  void couponAppliedToOrderWithoutStoredOwnDiscountCanBeRemoved() {
    clearOwnDiscountColumn();
    apply(issued(ada, 100));

    assertThat(engine.orders().removeCoupon(order).orElseThrow().toPay())
        .isEqualTo(Money.of(1_000));
  }

  private void clearOwnDiscountColumn() {
    OrderRow row = Objects.requireNonNull(store.queries().find(Table.ORDERS, order.value()));
    Object[] values =
        Table.ORDERS.columns().stream()
            .map(column -> column.name().equals("own_discount") ? null : column.get(row))
            .toArray();
    store.commit(Changes.builder().update(Table.ORDERS, row, Table.ORDERS.row(values)).build());
  }

  /** Runs both calls concurrently on separate engines, and returns whether each was accepted. */
  private List<Boolean> race(
      Supplier<Outcome<Order>> first, Function<OrderingEngine, Boolean> second) {
    try (OrderingEngine other = anotherEngine().build()) {
      return ConcurrentCallers.run(2, i -> i == 0 ? first.get().isAccepted() : second.apply(other));
    }
  }

  @Test
  void onlyOneOfTwoConcurrentOrdersGetsTheCoupon() {
    for (int round = 0; round < 5; round++) {
      IssuedCouponId coupon = issued(ada, 100);
      order = place(0);

      assertThat(
              race(
                  () -> engine.orders().applyCoupon(order, coupon),
                  other -> other.orders().place(cart(ada, mug, 1).coupon(coupon)).isAccepted()))
          .containsExactlyInAnyOrder(true, false);
    }
  }

  @Test
  void discountIsRefundedIfCouponIsAppliedDuringPayment() {
    for (int round = 0; round < 5; round++) {
      IssuedCouponId coupon = issued(ada, 100);
      order = place(0);

      boolean isApplied =
          race(
                  () -> engine.orders().applyCoupon(order, coupon),
                  other -> receive(other, order, "pi_" + order, 1_000) != null)
              .get(0);

      assertThat(current().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
      assertThat(pendingRefunds())
          .isEqualTo(isApplied ? List.of("pi_" + order + " 100") : List.of());
    }
  }

  @Test
  void oldAndNewCouponAreReleasedIfOrderExpiresDuringChange() {
    var later = new ContractClock(START.plus(UNPAID_FOR));
    try (OrderingEngine other = anotherEngine().clock(later).build()) {
      for (int round = 0; round < 5; round++) {
        IssuedCouponId first = issued(ada, 100);
        IssuedCouponId second = issued(ada, 200);
        order = place(0);
        apply(first);

        ConcurrentCallers.run(
            2, i -> i == 0 ? engine.orders().applyCoupon(order, second) : expire(other));

        assertThat(current().state()).isEqualTo(OrderState.EXPIRED);
        assertThat(List.of(status(first), status(second))).containsOnly(IssuedCouponStatus.ISSUED);
      }
    }
  }
}
