package io.orderingengine.coupon;

import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A coupon that can be issued to a limited number of users. Immutable.
 *
 * @param id the engine's id
 * @param discount the fixed discount on an order, at most the price of its goods; zero if the
 *     {@code terms} have a percentage or no discount
 * @param remaining how many can still be issued
 * @param openingQuantity how many could be issued in all
 * @param validity how long an issued coupon can be used, unless the coupon ends earlier; the length
 *     of the campaign if issued coupons last until its end
 * @param issueFrom when issuing begins, or null if there is no start
 * @param issueUntil when issuing ends, or null if there is no end
 * @param externalId the application's own id for this coupon, or null
 * @param createdAt when the coupon was created
 * @param modifiedAt when the coupon last changed or was last issued
 * @param name the name, or null
 * @param terms the discount and the minimum order
 * @param usableUntil when it can no longer be used, whenever it was issued; or null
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
  /** Whether it never runs out. */
  public boolean neverRunsOut() {
    return openingQuantity == NewCoupon.UNLIMITED;
  }

  /**
   * A coupon with a fixed discount, and without a name or an end.
   *
   * @deprecated Use the canonical constructor, which also takes {@code name}, {@code terms} and
   *     {@code usableUntil}.
   */
  @Deprecated
  public Coupon(
      CouponId id,
      Money discount,
      long remaining,
      long openingQuantity,
      Duration validity,
      @Nullable Instant issueFrom,
      @Nullable Instant issueUntil,
      @Nullable String externalId,
      Instant createdAt,
      Instant modifiedAt) {
    this(
        id,
        discount,
        remaining,
        openingQuantity,
        validity,
        issueFrom,
        issueUntil,
        externalId,
        createdAt,
        modifiedAt,
        null,
        new CouponTerms(discount, 0, null, Money.ZERO),
        null);
  }
}
