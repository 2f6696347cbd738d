package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests coupons that are issued by the checkout that uses them. */
public abstract class CouponClaimsContract extends AbstractInvoiceContract {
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
}
