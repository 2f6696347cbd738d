package io.orderingengine.internal.order.model;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Calculates an order's discounts again, with another coupon. Single-use; not thread-safe. */
final class Repricing {
  private final OrderFacts order;
  private final CouponNotChangeable.@Nullable Cause priceLock;
  private final CustomerCoupon.Lookup coupons;
  private final CartPrice price;
  private @Nullable IssuedCouponId coupon;

  Repricing(
      OrderFacts order,
      CouponNotChangeable.@Nullable Cause priceLock,
      CustomerCoupon.Lookup coupons) {
    this.order = order;
    this.priceLock = priceLock;
    this.coupons = coupons;
    List<Line> lines = order.goods().lines();
    price = new CartPrice(lines.size());
    for (Line line : lines) {
      Line.Price old = line.price();
      price.addLine(
          line.optionId(), old.perUnit(), line.units().ordered(), old.ownDiscount(), old.charge());
    }
    price.addFee(order.pricing().total() - price.total());
    price.discountOrder(Objects.requireNonNullElse(order.pricing().ownDiscount(), 0L));
  }

  /** Applies a coupon, or none if it is null. Returns why that is impossible, or null. */
  @Nullable Rejection tryCoupon(@Nullable IssuedCouponId id, Instant now) {
    if (order.funding().held() > 0 || order.refunds().deducted() > 0) {
      return new CouponNotChangeable(order.id(), CouponNotChangeable.Cause.PARTLY_PAID);
    }
    if (priceLock != null) {
      return new CouponNotChangeable(order.id(), priceLock);
    }
    if (hasUnknownDiscounts()) {
      return new CouponNotChangeable(order.id(), CouponNotChangeable.Cause.UNKNOWN_DISCOUNTS);
    }
    coupon = id;
    if (id == null) {
      return null;
    }
    CustomerCoupon next = coupons.find(id.value());
    Rejection unusable = price.applyCoupon(id, next, order.userId(), now);
    return unusable != null || Objects.requireNonNull(next).hasDiscount()
        ? unusable
        : new CouponNotChangeable(order.id(), CouponNotChangeable.Cause.NO_DISCOUNT);
  }

  private boolean hasUnknownDiscounts() {
    Pricing pricing = order.pricing();
    Long id = pricing.issuedCouponId();
    CustomerCoupon current = id == null ? null : coupons.find(id);
    return (pricing.ownDiscount() == null && pricing.discount() > 0)
        || (current != null && !current.hasDiscount());
  }

  /** Returns the order at its new price. The balance pays no more than that. */
  OrderFacts result() {
    Funding funding = order.funding();
    return order
        .with(Pricing.of(price, coupon))
        .with(order.goods().repriced(price.lines()))
        .with(funding.withBalancePart(price.balancePart(funding.balancePart())));
  }
}
