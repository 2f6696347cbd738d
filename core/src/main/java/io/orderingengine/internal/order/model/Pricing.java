package io.orderingengine.internal.order.model;

import io.orderingengine.coupon.IssuedCouponId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An order's price, and the discounts that it includes.
 *
 * @param discount the sum of all discounts
 * @param ownDiscount the application's discount on the whole order, or null if it cannot be told
 *     from the other discounts
 * @param issuedCouponId the issued coupon that the order holds, or null
 */
public record Pricing(
    long price, long discount, @Nullable Long ownDiscount, @Nullable Long issuedCouponId) {

  boolean uses(IssuedCouponId coupon) {
    return Objects.equals(issuedCouponId, coupon.value());
  }

  Pricing with(Discounts discounts, @Nullable IssuedCouponId coupon) {
    return new Pricing(
        price + discount - discounts.total(),
        discounts.total(),
        discounts.ofOrder(),
        coupon == null ? null : coupon.value());
  }

  /** Returns the pricing after the order has given up its coupon, but kept its discount. */
  Pricing withoutIssuedCoupon() {
    return new Pricing(price, discount, ownDiscount, null);
  }
}
