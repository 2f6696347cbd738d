package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.CouponRow;
import java.util.List;

/**
 * A copied coupon, with the data needed to copy its issued coupons.
 *
 * @param ids the coupon's id, followed by the ids of its duplicates. Duplicates serve users who
 *     hold the coupon more than once, because the engine issues a coupon only once per user
 * @param validDays the number of days for which an issued coupon is valid, or 0 if unspecified
 */
record CopiedCoupon(CouponRow coupon, List<Long> ids, long validDays) {
  private static final long WHOLE = 100;

  /** Returns the discount on goods with this total price. */
  long discount(long goods) {
    long percent = coupon.percent();
    long part = percent == 0 ? goods : goods / WHOLE * percent + goods % WHOLE * percent / WHOLE;
    Long highest = coupon.highestDiscount();
    long most = highest != null ? highest : percent == 0 ? coupon.discountPrice() : part;
    return goods < coupon.minimumOrder() ? 0 : Math.min(part, most);
  }
}
