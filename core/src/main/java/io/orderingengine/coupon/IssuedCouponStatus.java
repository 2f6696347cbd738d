package io.orderingengine.coupon;

/** The status of an issued coupon. */
public enum IssuedCouponStatus {
  /** The coupon can be used. */
  ISSUED,
  /** The coupon is applied to an order. */
  USED,
  /** The coupon expired unused. */
  EXPIRED
}
