package io.orderingengine.coupon;

import io.orderingengine.value.Rejection;

/**
 * The coupon was already issued to this user, whether or not it has been used.
 *
 * @param issuedCoupon the coupon that the user holds
 */
public record CouponAlreadyIssued(IssuedCoupon issuedCoupon) implements Rejection {
  @Override
  public String code() {
    return "COUPON_ALREADY_ISSUED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "The user already has coupon %s (issued coupon %s); use that one."
        .formatted(issuedCoupon.couponId(), issuedCoupon.id());
  }
}
