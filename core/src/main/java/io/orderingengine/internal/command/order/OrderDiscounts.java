package io.orderingengine.internal.command.order;

import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponNotFound;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.RowConverter;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Calculates the discounts of an order. Discounts apply only to the goods and never exceed their
 * price. Item discounts apply first, then the application's order discount, then the coupon. The
 * order discount and the coupon are split among the items in proportion to their discounted prices.
 * Not thread-safe.
 */
final class OrderDiscounts {
  private final long[] ofItems;

  /** Each item's price after its item discount. */
  private final long[] net;

  private long netSum;
  private long itemsSum;
  private long ofOrder;
  private long ofCoupon;

  OrderDiscounts(int items) {
    ofItems = new long[items];
    net = new long[items];
  }

  /**
   * Returns a stored order's item discounts and order discount. Returns null if these discounts
   * were not stored separately from the coupon's discount.
   */
  static @Nullable OrderDiscounts withoutCoupon(OrderRow order, List<OrderItemRow> items) {
    if (order.ownDiscount() == null && order.discountAmount() > 0) {
      return null;
    }
    var discounts = new OrderDiscounts(items.size());
    for (int i = 0; i < items.size(); i++) {
      OrderItemRow item = items.get(i);
      discounts.addItem(
          i, item.unitPrice() * item.quantity(), NullableAmounts.zeroIfNull(item.ownDiscount()));
    }
    discounts.discountOrder(NullableAmounts.zeroIfNull(order.ownDiscount()));
    return discounts;
  }

  void addItem(int index, long price, long discount) {
    ofItems[index] = Math.min(price, discount);
    net[index] = price - ofItems[index];
    netSum += net[index];
    itemsSum += ofItems[index];
  }

  void discountOrder(long amount) {
    ofOrder = Math.min(netSum, amount);
  }

  /**
   * Applies an issued coupon, or returns a rejection if the user cannot use it. The command's keys
   * must include the issued coupon.
   */
  @Nullable Rejection applyCoupon(IssuedCouponId id, long userId, DecisionContext context) {
    IssuedCouponRow issued = context.find(Table.ISSUED_COUPONS, id.value());
    if (issued == null || issued.userId() != userId) {
      return new IssuedCouponNotFound(id);
    }
    return applyCoupon(issued, context.get(Table.COUPONS, issued.couponId()), context.now());
  }

  @Nullable Rejection applyCoupon(IssuedCouponRow issued, CouponRow coupon, Instant now) {
    IssuedCouponId id = IssuedCouponId.of(issued.id());
    if (issued.status() == IssuedCouponStatus.USED) {
      return new CouponAlreadyUsed(id);
    }

    Instant end = RowConverter.effectiveExpiry(issued.expiredAt(), coupon);
    if (RowConverter.isReached(end, now)) {
      return new CouponExpired(id, end);
    }
    CouponTerms terms = RowConverter.terms(coupon);
    Money goods = Money.of(netSum - ofOrder);
    if (goods.amount() < terms.minimumOrder().amount()) {
      return new BelowMinimumOrder(id, terms.minimumOrder(), goods);
    }
    ofCoupon = terms.discountOn(goods).amount();
    return null;
  }

  long ofItem(int index) {
    return ofItems[index];
  }

  long ofOrder() {
    return ofOrder;
  }

  long total() {
    return itemsSum + ofOrder + ofCoupon;
  }

  /** Returns each item's share of the total discount. */
  long[] shares() {
    long[] shares = DiscountShares.of(ofOrder + ofCoupon, net);
    for (int i = 0; i < shares.length; i++) {
      shares[i] += ofItems[i];
    }
    return shares;
  }
}
