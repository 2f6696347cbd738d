package io.orderingengine.internal.command.order;

import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.RowConverter;
import io.orderingengine.internal.command.coupon.CouponIssuer;
import io.orderingengine.order.CouponNotChangeable;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Changes the coupon of an existing order and recalculates the order's discounts. */
record OrderCouponEditor(
    OrderFacts order, @Nullable CouponClaimRow claim, DecisionContext context) {
  /**
   * Gives up the order's coupon: to everybody if this order claimed it and was no sale, and
   * otherwise to the customer. A paid order with shipments is cancelled only if its parcels were
   * refused.
   */
  void release() {
    CouponClaimRow current = claim == null ? null : context.get(Table.COUPON_CLAIMS, claim.id());
    boolean wasSale = order.lifecycle().wasPaid() && !order.hasShippedUnits();
    if (current != null
        && !wasSale
        && Objects.equals(current.orderId(), order.id())
        && Objects.equals(order.pricing().issuedCouponId(), current.issuedCouponId())) {
      CouponIssuer.release(current, context);
    } else {
      restoreToCustomer();
    }
  }

  void restoreToCustomer() {
    if (order.pricing().issuedCouponId() != null) {
      IssuedCouponRow coupon = context.get(Table.ISSUED_COUPONS, order.pricing().issuedCouponId());
      context.update(Table.ISSUED_COUPONS, coupon, coupon.with(IssuedCouponStatus.ISSUED, null));
    }
  }

  /**
   * Replaces the coupon of an order that awaits payment, or removes the coupon if {@code id} is
   * null.
   */
  @Nullable Rejection replace(@Nullable IssuedCouponId id) {
    OrderRow row = order.rows().order();
    OrderDiscounts discounts = OrderDiscounts.withoutCoupon(row, order.units().items());
    boolean isPartlyPaid = order.money().held() > 0 || order.money().deducted() > 0;
    if (isPartlyPaid || discounts == null || hasCouponWithoutDiscount()) {
      return new CouponNotChangeable(
          OrderId.of(row.id()),
          isPartlyPaid
              ? CouponNotChangeable.Cause.PARTLY_PAID
              : CouponNotChangeable.Cause.UNKNOWN_DISCOUNTS);
    }
    Rejection rejection = id == null ? null : discounts.applyCoupon(id, row.userId(), context);
    if (rejection == null) {
      release();
      order.pricing().reprice(id == null ? null : use(id), discounts);
      order.units().shareDiscount(discounts.shares(), context);
      order.money().payFromBalance(order.money().balancePart());
    }
    return rejection;
  }

  /** Returns whether the application grants the coupon's benefit, such as free delivery. */
  private boolean hasCouponWithoutDiscount() {
    if (order.pricing().issuedCouponId() == null) {
      return false;
    }
    long couponId = context.get(Table.ISSUED_COUPONS, order.pricing().issuedCouponId()).couponId();
    CouponTerms terms = RowConverter.terms(context.get(Table.COUPONS, couponId));
    return terms.percent() == 0 && !terms.amount().isPositive();
  }

  private IssuedCouponRow use(IssuedCouponId id) {
    IssuedCouponRow coupon = context.get(Table.ISSUED_COUPONS, id.value());
    context.update(
        Table.ISSUED_COUPONS, coupon, coupon.with(IssuedCouponStatus.USED, context.now()));
    return coupon;
  }
}
