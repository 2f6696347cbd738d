package io.orderingengine.internal.command.order;

import io.orderingengine.check.RowEdit;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderRow;
import org.jspecify.annotations.Nullable;

/**
 * An order's coupon and discounts. The price is always the total less the discount. Not
 * thread-safe.
 */
final class OrderPricing {
  private final long total;
  private @Nullable Long issuedCouponId;
  private @Nullable Long couponId;
  private long price;
  private long discount;
  private @Nullable Long ownDiscount;

  OrderPricing(OrderRow row) {
    total = row.totalAmount();
    issuedCouponId = row.issuedCouponId();
    couponId = row.couponId();
    price = row.paymentAmount();
    discount = row.discountAmount();
    ownDiscount = row.ownDiscount();
  }

  /** Replaces the coupon, or removes it if {@code coupon} is null. */
  void reprice(@Nullable IssuedCouponRow coupon, OrderDiscounts discounts) {
    issuedCouponId = coupon == null ? null : coupon.id();
    couponId = coupon == null ? 0 : coupon.couponId();
    ownDiscount = discounts.ofOrder();
    discount = discounts.total();
    price = total - discount;
  }

  /** Gives up the issued coupon, but keeps its discount. */
  void returnCoupon() {
    issuedCouponId = null;
  }

  @Nullable Long issuedCouponId() {
    return issuedCouponId;
  }

  long price() {
    return price;
  }

  void writeTo(RowEdit<OrderRow> row) {
    row.set(OrderRow::issuedCouponId).to(issuedCouponId);
    row.set(OrderRow::couponId).to(couponId);
    row.set(OrderRow::paymentAmount).to(price);
    row.set(OrderRow::discountAmount).to(discount);
    row.set(OrderRow::ownDiscount).to(ownDiscount);
  }
}
