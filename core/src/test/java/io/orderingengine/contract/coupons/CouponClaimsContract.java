package io.orderingengine.contract.coupons;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NotCancellable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests coupons that are issued by the checkout that uses them. */
abstract class CouponClaimsContract extends AbstractInvoiceContract {
  private CouponId code;

  @BeforeEach
  void createCode() {
    code = coupon(100, 1);
  }

  private Outcome<Order> claim(UserId user) {
    return engine.orders().place(cart(user, mug, 1).claimCoupon(code));
  }

  private long left() {
    return engine.coupons().find(code).orElseThrow().remaining();
  }

  @Test
  void rejectedCheckoutTakesNothing() {
    UserId poor = user(0);
    assertRejected(
        () -> engine.orders().checkout(cart(poor, mug, 1).claimCoupon(code)),
        new InsufficientBalance(poor, Money.of(400), Money.ZERO));
  }

  @ParameterizedTest
  @ValueSource(strings = {"expire", "cancel", "remove", "replace", "return"})
  void unpaidOrderReleasesItsCouponToEverybody(String end) {
    UserId bob = user(0);
    for (UserId user : List.of(ada, bob, ada)) {
      Order claimed = claim(user).orElseThrow();
      order = claimed.id();
      assertRejected(() -> claim(user.equals(ada) ? bob : ada), new CouponSoldOut(code));
      var used = new CouponAlreadyUsed(claimed.issuedCouponId());
      assertRejected(() -> claim(user), used);
      giveUp(end, user);

      assertThat(left()).isOne();
      assertThat(engine.coupons().findIssued(code, user)).isEmpty();
      assertThat(engine.coupons().findIssued(claimed.issuedCouponId()).map(IssuedCoupon::status))
          .contains(IssuedCouponStatus.EXPIRED);
      assertThat(engine.coupons().holders(code, PAGE).items()).isEmpty();
      assertRejected(
          () -> engine.orders().place(cart(user, mug, 1).coupon(claimed.issuedCouponId())), used);
    }
  }

  private void giveUp(String end, UserId user) {
    switch (end) {
      case "expire" -> {
        clock.advance(UNPAID_FOR);
        expire(engine);
      }
      case "cancel" -> cancel();
      case "remove" -> engine.orders().removeCoupon(order).orElseThrow();
      case "replace" -> engine.orders().applyCoupon(order, issued(user, 1)).orElseThrow();
      default -> {
        engine.orders().acceptUnpaid(order).orElseThrow();
        takeBackOne();
      }
    }
  }

  @Test
  void couponOfAPaidOrderStaysWithItsCustomer() {
    order = claim(ada).orElseThrow().id();
    received("c", 400);
    assertThat(isUsable(cancel().issuedCouponId())).isTrue();
    assertThat(left()).isZero();
  }

  @Test
  void couponThatIsIssuedFirstStaysWithItsCustomer() {
    order = claim(ada).orElseThrow().id();
    cancel();
    IssuedCouponId own = engine.coupons().issue(code, ada).orElseThrow().id();
    order = claim(ada).orElseThrow().id();
    assertThat(cancel().issuedCouponId()).isEqualTo(own);
    assertThat(isUsable(own)).isTrue();
    assertThat(left()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void extendingTheEndRestoresTheValidityOfACouponThatWasIssuedAgain(boolean byCheckout) {
    Duration validity = Duration.ofDays(5);
    code =
        engine
            .coupons()
            .create(NewCoupon.of(Money.of(100), 1).validFor(validity))
            .orElseThrow()
            .id();
    engine.orders().cancel(claim(ada).orElseThrow().id()).orElseThrow();
    clock.advance(Duration.ofDays(3));
    Instant now = clock.instant();
    IssuedCouponId again =
        byCheckout
            ? claim(ada).orElseThrow().issuedCouponId()
            : engine.coupons().issue(code, ada).orElseThrow().id();

    engine.coupons().changeEnd(code, now.plus(Duration.ofDays(1))).orElseThrow();
    engine.coupons().changeEnd(code, now.plus(Duration.ofDays(30))).orElseThrow();

    assertThat(engine.coupons().findIssued(again).map(IssuedCoupon::expiresAt))
        .contains(now.plus(validity));
  }

  @Test
  void lastCouponOfACartCountsAndBelongsToItsKey() {
    Checkout plain = cart(ada, mug, 1);
    IssuedCouponId own = issued(ada, 1);
    assertThat(plain.claimCoupon(code).coupon(own)).isEqualTo(plain.coupon(own));
    Order first = engine.orders().checkout(plain.coupon(own).claimCoupon(code), "k").orElseThrow();
    assertThat(engine.orders().checkout(plain.claimCoupon(code), "k").orElseThrow())
        .isEqualTo(first);
    assertRejected(() -> engine.orders().checkout(plain, "k"), new KeyReused("k"));
  }

  @Test
  void exactlyFiftyOfTwoHundredBuyersGetTheCoupon() {
    code = coupon(100, 50);
    List<UserId> buyers = ConcurrentCallers.run(200, i -> user(0));
    try (OrderingEngine other = anotherEngine().build()) {
      List<Outcome<Order>> outcomes =
          ConcurrentCallers.run(
              200,
              i ->
                  (i % 2 == 0 ? engine : other)
                      .orders()
                      .place(cart(buyers.get(i), mug, 1).claimCoupon(code)));
      assertThat(outcomes)
          .filteredOn(outcome -> !outcome.isAccepted())
          .hasSize(150)
          .containsOnly(Outcome.rejected(new CouponSoldOut(code)));
    }

    reopen();
    assertThat(ordersWithCode()).hasSize(50);
    assertThat(StoreInvariants.rows(store.queries(), Table.ISSUED_COUPONS)).hasSize(50);
    assertThat(left()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void claimUsesTheCouponThatWasJustIssuedToItsUser(boolean wasReleased) {
    code = coupon(100, 2);
    if (wasReleased) {
      engine.orders().cancel(claim(ada).orElseThrow().id()).orElseThrow();
    }
    try (OrderingEngine slow = overtakenBy(() -> engine.coupons().issue(code, ada).orElseThrow())) {
      order = slow.orders().place(cart(ada, mug, 1).claimCoupon(code)).orElseThrow().id();
    }

    assertThat(isUsable(cancel().issuedCouponId())).isTrue();
    assertThat(left()).isOne();
  }

  @Test
  void releasedCouponIsClaimedAgainOnlyOnce() {
    code = coupon(100, 2);
    engine.orders().cancel(claim(ada).orElseThrow().id()).orElseThrow();
    try (OrderingEngine slow = overtakenBy(() -> claim(ada).orElseThrow())) {
      assertThat(slow.orders().place(cart(ada, mug, 1).claimCoupon(code)).rejection())
          .containsInstanceOf(CouponAlreadyUsed.class);
    }

    assertThat(ordersWithCode()).hasSize(1);
    assertThat(left()).isOne();
  }

  @Test
  void lateCancellationDoesNotReleaseTheClaimOfAnotherOrder() {
    order = claim(ada).orElseThrow().id();
    try (OrderingEngine slow =
        overtakenBy(
            () -> {
              cancel();
              claim(ada).orElseThrow();
            })) {
      assertThat(slow.orders().cancel(order).rejection()).containsInstanceOf(NotCancellable.class);
    }

    assertThat(ordersWithCode()).hasSize(1);
    assertThat(left()).isZero();
  }

  @Test
  void racingClaimsReleasesAndIssuesKeepTheQuantity() {
    code = coupon(100, 6);
    List<UserId> users = ConcurrentCallers.run(6, i -> user(0));
    List<OrderId> placed = users.stream().map(user -> claim(user).orElseThrow().id()).toList();
    try (OrderingEngine other = anotherEngine().build()) {
      ConcurrentCallers.run(
          18,
          i ->
              switch (i / 6) {
                case 0 -> other.orders().cancel(placed.get(i)).orElseThrow();
                case 1 -> claim(users.get(i % 6));
                default -> other.coupons().issue(code, users.get(i % 6));
              });
    }

    reopen();
    long unused =
        StoreInvariants.rows(store.queries(), Table.ISSUED_COUPONS).stream()
            .filter(row -> row.status() == IssuedCouponStatus.ISSUED)
            .count();
    assertThat(ordersWithCode()).map(OrderRow::userId).doesNotHaveDuplicates();
    assertThat(ordersWithCode().size() + unused + left()).isEqualTo(6);
  }

  private List<OrderRow> ordersWithCode() {
    return StoreInvariants.rows(store.queries(), Table.ORDERS).stream()
        .filter(
            row ->
                row.status() != OrderStatus.CANCELLED
                    && Objects.equals(row.couponId(), code.value()))
        .toList();
  }
}
