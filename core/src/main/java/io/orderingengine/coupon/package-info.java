/**
 * Limited-quantity coupons, issued first come, first served. A {@link
 * io.orderingengine.coupon.Coupon} defines a campaign, and an {@link
 * io.orderingengine.coupon.IssuedCoupon} is one user's coupon from that campaign. Start with {@link
 * io.orderingengine.coupon.Coupons}.
 *
 * <pre>{@code
 * NewCoupon welcome = NewCoupon.percent(20, 500).named("Welcome"); // 20% off, for 500 users
 * Coupon coupon = engine.coupons().create(welcome).orElseThrow();
 * IssuedCoupon issued = engine.coupons().issue(coupon.id(), userId).orElseThrow();
 * }</pre>
 */
@CheckReturnValue
@NullMarked
package io.orderingengine.coupon;

import io.orderingengine.support.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
