package io.orderingengine.internal.command.order;

import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponNotFound;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.FromRows;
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
 * The discounts of an order. They all come off the goods, which become free at most: first each
 * item's own discount, then the application's discount on the order, and then the coupon. The items
 * share the last two in proportion to what they cost after their own. Used by one thread.
 */
final class Discounts {
  private final long[] ofItems;

  /** What the goods of each item cost after its own discount. */
  private final long[] net;

  private long netSum;
  private long itemsSum;
  private long ofOrder;
  private long ofCoupon;

  Discounts(int items) {
    ofItems = new long[items];
    net = new long[items];
  }

  /** Returns the application's own discounts of a stored order, or null if they are unknown. */
  static @Nullable Discounts withoutCoupon(OrderRow order, List<OrderItemRow> items) {
    if (order.ownDiscount() == null && order.discountAmount() > 0) {
      return null;
    }
    var discounts = new Discounts(items.size());
    for (int i = 0; i < items.size(); i++) {
      OrderItemRow item = items.get(i);
      discounts.addItem(
          i, item.unitPrice() * item.quantity(), OrderFacts.zeroIfNull(item.ownDiscount()));
    }
    discounts.discountOrder(OrderFacts.zeroIfNull(order.ownDiscount()));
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

  /** Applies an issued coupon that the command has named, or returns why the user cannot use it. */
  @Nullable Rejection applyCoupon(IssuedCouponId id, long userId, DecisionContext context) {
    IssuedCouponRow issued = context.find(Table.ISSUED_COUPONS, id.value());
    if (issued == null || issued.userId() != userId) {
      return new IssuedCouponNotFound(id);
    }
    if (issued.status() == IssuedCouponStatus.USED) {
      return new CouponAlreadyUsed(id);
    }
    CouponRow coupon = context.get(Table.COUPONS, issued.couponId());
    Instant end = FromRows.end(issued.expiredAt(), coupon);
    if (FromRows.isOver(end, context.now())) {
      return new CouponExpired(id, end);
    }
    CouponTerms terms = FromRows.terms(coupon);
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

  /** Returns the part of all discounts that belongs to each item. */
  long[] shares() {
    long[] shares = DiscountShares.of(ofOrder + ofCoupon, net);
    for (int i = 0; i < shares.length; i++) {
      shares[i] += ofItems[i];
    }
    return shares;
  }
}
