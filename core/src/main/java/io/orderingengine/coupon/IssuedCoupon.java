package io.orderingengine.coupon;

import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A coupon that was issued to a user. Immutable.
 *
 * @param id the issued coupon's id
 * @param userId the user who holds the coupon
 * @param couponId the coupon that was issued
 * @param status whether the coupon is usable, used or expired
 * @param usedAt when the coupon was used, or null if it is unused
 * @param expiresAt when the coupon expires
 * @param createdAt when the coupon was issued
 * @param name the coupon's name, or null
 * @param terms the coupon's discount and minimum order amount
 */
public record IssuedCoupon(
    IssuedCouponId id,
    UserId userId,
    CouponId couponId,
    IssuedCouponStatus status,
    @Nullable Instant usedAt,
    Instant expiresAt,
    Instant createdAt,
    @Nullable String name,
    CouponTerms terms) {
  private static final CouponTerms UNKNOWN = new CouponTerms(Money.ZERO, 0, null, Money.ZERO, null);

  /**
   * Creates an issued coupon. If {@code terms} is null, as it can be in stored JSON, the discount
   * is zero.
   */
  public IssuedCoupon {
    terms = Objects.requireNonNullElse(terms, UNKNOWN);
  }
}
