package io.orderingengine.coupon;

import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A coupon that a user holds. Immutable.
 *
 * @param id the engine's id
 * @param userId the user who holds it
 * @param couponId the coupon that was issued
 * @param status whether it can be used
 * @param usedAt when it was used, or null
 * @param expiresAt when it expires
 * @param createdAt when it was issued
 * @param name the coupon's name, or null
 * @param terms the coupon's discount and minimum order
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
  private static final CouponTerms UNKNOWN = new CouponTerms(Money.ZERO, 0, null, Money.ZERO);

  /** An issued coupon. If an older JSON text has no terms, the discount is zero. */
  public IssuedCoupon {
    terms = Objects.requireNonNullElse(terms, UNKNOWN);
  }

  /**
   * An issued coupon without a name or a discount.
   *
   * @deprecated Use the canonical constructor, which also takes {@code name} and {@code terms}.
   */
  @Deprecated
  public IssuedCoupon(
      IssuedCouponId id,
      UserId userId,
      CouponId couponId,
      IssuedCouponStatus status,
      @Nullable Instant usedAt,
      Instant expiresAt,
      Instant createdAt) {
    this(id, userId, couponId, status, usedAt, expiresAt, createdAt, null, UNKNOWN);
  }
}
