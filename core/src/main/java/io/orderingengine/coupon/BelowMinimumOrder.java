package io.orderingengine.coupon;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The order is below the coupon's minimum order amount.
 *
 * @param issuedCouponId the coupon
 * @param minimum the coupon's minimum order amount
 * @param total the price of the order's items after the application's own discounts
 */
public record BelowMinimumOrder(IssuedCouponId issuedCouponId, Money minimum, Money total)
    implements Rejection {
  @Override
  public String code() {
    return "BELOW_MINIMUM_ORDER";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "Issued coupon %s needs an order of at least %s, but the order is %s; add items, or order without the coupon."
        .formatted(issuedCouponId, minimum, total);
  }
}
