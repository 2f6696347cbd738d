package io.orderingengine.internal.order.model;

import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponNotFound;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Calculates the discounts of an order. Discounts apply only to the goods and never exceed their
 * price. Item discounts apply first, then the application's order discount, then the coupon. The
 * order discount and the coupon are split among the items in proportion to their discounted prices.
 * Not thread-safe.
 */
public final class Discounts {
  private final long[] ofItems;

  /** Each item's price after its item discount. */
  private final long[] net;

  private long netSum;
  private long itemsSum;
  private long ofOrder;
  private long ofCoupon;

  public Discounts(int items) {
    ofItems = new long[items];
    net = new long[items];
  }

  public void addItem(int index, long price, long discount) {
    ofItems[index] = Math.min(price, discount);
    net[index] = price - ofItems[index];
    netSum += net[index];
    itemsSum += ofItems[index];
  }

  public void discountOrder(long amount) {
    ofOrder = Math.min(netSum, amount);
  }

  /**
   * Applies an issued coupon, or returns a rejection if the user cannot use it.
   *
   * @param coupon the coupon with this id, or null if there is none
   */
  public @Nullable Rejection applyCoupon(
      IssuedCouponId id, @Nullable CustomerCoupon coupon, long userId, Instant now) {
    if (coupon == null || coupon.userId() != userId) {
      return new IssuedCouponNotFound(id);
    }
    if (coupon.isUsed()) {
      return new CouponAlreadyUsed(id);
    }
    if (!now.isBefore(coupon.expiresAt())) {
      return new CouponExpired(id, coupon.expiresAt());
    }
    CouponTerms terms = coupon.terms();
    Money goods = Money.of(netSum - ofOrder);
    if (goods.amount() < terms.minimumOrder().amount()) {
      return new BelowMinimumOrder(id, terms.minimumOrder(), goods);
    }
    ofCoupon = terms.discountOn(goods).amount();
    return null;
  }

  public long ofItem(int index) {
    return ofItems[index];
  }

  public long ofOrder() {
    return ofOrder;
  }

  public long ofCoupon() {
    return ofCoupon;
  }

  public long total() {
    return itemsSum + ofOrder + ofCoupon;
  }

  /** Returns each item's share of the total discount. */
  public long[] shares() {
    long[] shares = DiscountShares.of(ofOrder + ofCoupon, net);
    for (int i = 0; i < shares.length; i++) {
      shares[i] += ofItems[i];
    }
    return shares;
  }
}
