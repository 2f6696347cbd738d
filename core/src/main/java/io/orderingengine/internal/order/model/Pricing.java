package io.orderingengine.internal.order.model;

import io.orderingengine.coupon.IssuedCouponId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An order's price, and the discounts that it includes.
 *
 * @param discount the sum of all discounts
 * @param ownDiscount the application's discount on the whole order, or null if only the sum of all
 *     discounts is known
 * @param issuedCouponId the issued coupon that the order holds, or null
 */
public record Pricing(
    long price, long discount, @Nullable Long ownDiscount, @Nullable Long issuedCouponId) {

  boolean uses(IssuedCouponId coupon) {
    return Objects.equals(issuedCouponId, coupon.value());
  }

  static Pricing of(CartPrice cart, @Nullable IssuedCouponId coupon) {
    return new Pricing(
        cart.payment(),
        cart.discount(),
        cart.orderDiscount(),
        coupon == null ? null : coupon.value());
  }

  /** Returns the price before discounts. */
  public long total() {
    return price + discount;
  }

  Pricing plus(long amount) {
    return new Pricing(Math.addExact(price, amount), discount, ownDiscount, issuedCouponId);
  }

  /** Returns the pricing after the order has given up its coupon, but kept its discount. */
  Pricing withoutIssuedCoupon() {
    return new Pricing(price, discount, ownDiscount, null);
  }
}
