package io.orderingengine.coupon;

import io.orderingengine.value.Rejection;

/**
 * The issued coupon does not exist or belongs to another user.
 *
 * @param issuedCouponId the id that was given
 */
public record IssuedCouponNotFound(IssuedCouponId issuedCouponId) implements Rejection {
  @Override
  public String code() {
    return "ISSUED_COUPON_NOT_FOUND";
  }

  @Override
  public Kind kind() {
    return Kind.NOT_FOUND;
  }

  @Override
  public String message() {
    return "The user has no issued coupon %s; check the coupons issued to the user."
        .formatted(issuedCouponId);
  }
}
