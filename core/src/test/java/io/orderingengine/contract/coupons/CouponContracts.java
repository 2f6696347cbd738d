package io.orderingengine.contract.coupons;

import org.junit.jupiter.api.Nested;

/** The tests of coupons, from their terms to their return. */
public abstract class CouponContracts {

  @Nested
  class Coupons extends CouponsContract {}

  @Nested
  class CouponTerms extends CouponTermsContract {}

  @Nested
  class CouponProducts extends CouponProductsContract {}

  @Nested
  class CouponEnds extends CouponEndsContract {}

  @Nested
  class CouponReturns extends CouponReturnsContract {}

  @Nested
  class CouponChanges extends CouponChangesContract {}

  @Nested
  class CouponClaims extends CouponClaimsContract {}

  @Nested
  class StackedCoupons extends StackedCouponsContract {}

  @Nested
  class StackedCouponModel extends StackedCouponModelContract {}

  @Nested
  class PayingWithCoupon extends PayingWithCouponContract {}
}
