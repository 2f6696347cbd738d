package io.orderingengine.coupon;

import io.orderingengine.value.Rejection;

/**
 * Fewer coupons remain than were to be removed.
 *
 * @param couponId the coupon
 * @param remaining the coupons that can still be issued
 */
public record TooFewCoupons(CouponId couponId, long remaining) implements Rejection {
  @Override
  public String code() {
    return "TOO_FEW_COUPONS";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "Coupon %s has only %d left to issue; remove no more than that, or call stopIssuing."
        .formatted(couponId, remaining);
  }
}
