package io.orderingengine.coupon;

import io.orderingengine.support.CouponEndEncoding;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A coupon campaign: a discount that can be issued to a limited number of users. Each user receives
 * an {@link IssuedCoupon}. Immutable.
 *
 * @param id the coupon's id in the engine
 * @param discount the fixed discount per order, capped at the price of the order's items; zero for
 *     a percentage coupon or a coupon without a discount
 * @param remaining the number of coupons that can still be issued
 * @param openingQuantity the total quantity: the coupons already issued plus those remaining
 * @param validity how long a coupon can be used after it is issued, unless the campaign ends
 *     earlier. If the coupon was created with an end time but no {@linkplain NewCoupon#validFor
 *     validity period}, this is the time from {@code createdAt} to {@code usableUntil}
 * @param issueFrom when issuing begins, or null if there is no start
 * @param issueUntil when issuing ends, or null if there is no end; the epoch if the coupon
 *     {@linkplain #hasStoppedIssuing has stopped issuing}
 * @param externalId the application's own id for this coupon, or null
 * @param createdAt when the coupon was created
 * @param modifiedAt when the coupon last changed or was last issued
 * @param name the name, or null
 * @param terms the discount and the minimum order amount
 * @param usableUntil when the campaign ends and all issued coupons expire, or null if there is no
 *     end
 */
public record Coupon(
    CouponId id,
    Money discount,
    long remaining,
    long openingQuantity,
    Duration validity,
    @Nullable Instant issueFrom,
    @Nullable Instant issueUntil,
    @Nullable String externalId,
    Instant createdAt,
    Instant modifiedAt,
    @Nullable String name,
    CouponTerms terms,
    @Nullable Instant usableUntil) {
  /** Returns whether the coupon has an {@linkplain NewCoupon#UNLIMITED unlimited} quantity. */
  public boolean neverRunsOut() {
    return openingQuantity == NewCoupon.UNLIMITED;
  }

  /** Returns whether {@link Coupons#stopIssuing} has ended the issuing for good. */
  public boolean hasStoppedIssuing() {
    return CouponEndEncoding.hasStoppedIssuing(issueUntil, usableUntil);
  }
}
