package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.CouponRow;
import java.util.List;

/**
 * A copied coupon campaign, with the data needed to copy the coupons issued from it.
 *
 * @param ids the campaign's id, followed by the ids of duplicates of the campaign. The engine
 *     allows each user only one coupon per campaign, so each additional coupon of a user is
 *     assigned to a duplicate campaign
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
