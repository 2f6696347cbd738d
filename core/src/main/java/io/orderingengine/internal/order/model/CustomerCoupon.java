package io.orderingengine.internal.order.model;

import io.orderingengine.coupon.CouponTerms;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The values of an issued coupon that pricing needs. */
public record CustomerCoupon(long userId, boolean isUsed, Instant expiresAt, CouponTerms terms) {

  /** Finds issued coupons. */
  @FunctionalInterface
  public interface Lookup {
    /** Returns the issued coupon with this id, or null. */
    @Nullable CustomerCoupon find(long issuedCouponId);
  }

  /** Returns false if the application grants the coupon's benefit, such as free delivery. */
  boolean hasDiscount() {
    return terms.percent() > 0 || terms.amount().isPositive();
  }
}
