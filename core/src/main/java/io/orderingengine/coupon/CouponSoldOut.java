package io.orderingengine.coupon;

import io.orderingengine.value.Rejection;

/**
 * The coupon's entire quantity has been issued.
 *
 * @param couponId the coupon
 */
public record CouponSoldOut(CouponId couponId) implements Rejection {
  @Override
  public String code() {
    return "COUPON_SOLD_OUT";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "Coupon %s is sold out.".formatted(couponId);
  }
}
