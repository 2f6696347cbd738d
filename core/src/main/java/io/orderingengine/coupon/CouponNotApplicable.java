package io.orderingengine.coupon;

import io.orderingengine.value.Rejection;

/**
 * The order has none of the products that the coupon is for.
 *
 * @param issuedCouponId the coupon; for a code that the user does not hold yet, the campaign's id
 * @param couponId its campaign, whose {@linkplain Coupons#products products} you can show
 */
public record CouponNotApplicable(IssuedCouponId issuedCouponId, CouponId couponId)
    implements Rejection {
  @Override
  public String code() {
    return "COUPON_NOT_APPLICABLE";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "Coupon %s is for none of the order's products; add one of its products, or order without the coupon."
        .formatted(couponId);
  }
}
