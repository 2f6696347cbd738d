/**
 * Coupons and their issue; start with {@code CouponIssuer}. The discount on a cart is a rule of the
 * order, in {@code CartPrice}.
 */
@NullMarked
package io.orderingengine.internal.coupon;

import org.jspecify.annotations.NullMarked;
