package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.user.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Converts the rows of coupons to the types of the public API. */
public final class CouponConverter {

  private CouponConverter() {}

  public static Coupon coupon(CouponRow row) {
    CouponTerms terms = CouponTermsEncoding.decode(row);
    return new Coupon(
        CouponId.of(row.id()),
        terms.amount(),
        row.quantity(),
        row.openingQuantity(),
        row.validity(),
        row.issueFrom(),
        row.issueUntil(),
        row.externalId(),
        row.createdAt(),
        row.modifiedAt(),
        row.name(),
        terms,
        row.usableUntil());
  }

  /**
   * Converts an issued coupon. Its status is EXPIRED if it is unused and has expired by {@code
   * now}.
   */
  public static IssuedCoupon issuedCoupon(IssuedCouponRow row, CouponRow coupon, Instant now) {
    Instant end = effectiveExpiry(row.expiredAt(), coupon);
    boolean late = row.status() == IssuedCouponStatus.ISSUED && isReached(end, now);
    return new IssuedCoupon(
        IssuedCouponId.of(row.id()),
        UserId.of(row.userId()),
        CouponId.of(row.couponId()),
        late ? IssuedCouponStatus.EXPIRED : row.status(),
        row.usedAt(),
        end,
        row.createdAt(),
        coupon.name(),
        CouponTermsEncoding.decode(coupon));
  }

  /** Returns the earlier of an issued coupon's own expiry time and its coupon's end date. */
  public static Instant effectiveExpiry(Instant expiresAt, CouponRow coupon) {
    Instant last = coupon.usableUntil();
    return last != null && last.isBefore(expiresAt) ? last : expiresAt;
  }

  /**
   * Returns whether {@code now} is at or after {@code end}. A null {@code end} is never reached.
   */
  public static boolean isReached(@Nullable Instant end, Instant now) {
    return end != null && !now.isBefore(end);
  }

  public static @Nullable IssuedCouponId issuedCouponId(@Nullable Long id) {
    return id == null ? null : IssuedCouponId.of(id);
  }
}
