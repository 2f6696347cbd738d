package io.orderingengine.internal.order.mapper;

import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.RowConverter;
import io.orderingengine.internal.command.coupon.CouponIssuer;
import io.orderingengine.internal.order.model.CustomerCoupon;
import io.orderingengine.internal.order.model.Effects;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Gives the model its issued coupons, and writes an order's effects on them. */
public record OrderCoupons(DecisionContext context) implements CustomerCoupon.Lookup {

  public static CustomerCoupon decode(IssuedCouponRow issued, CouponRow coupon) {
    return new CustomerCoupon(
        issued.userId(),
        issued.status() == IssuedCouponStatus.USED,
        RowConverter.effectiveExpiry(issued.expiredAt(), coupon),
        RowConverter.terms(coupon));
  }

  /** {@inheritDoc} The command's keys must include it. */
  @Override
  public @Nullable CustomerCoupon find(long issuedCouponId) {
    IssuedCouponRow issued = context.find(Table.ISSUED_COUPONS, issuedCouponId);
    return issued == null ? null : decode(issued, context.get(Table.COUPONS, issued.couponId()));
  }

  /**
   * Writes an effect.
   *
   * @param claim the claim of the order's coupon as it was prefetched, or null
   */
  void write(Effects.OnCoupon effect, long orderId, @Nullable CouponClaimRow claim) {
    if (effect instanceof Effects.UseCoupon use) {
      update(use.issuedCouponId(), IssuedCouponStatus.USED, context.now());
    } else if (effect instanceof Effects.RestoreCoupon restore) {
      update(restore.issuedCouponId(), IssuedCouponStatus.ISSUED, null);
    } else {
      release(((Effects.ReleaseCoupon) effect).issuedCouponId(), orderId, claim);
    }
  }

  private void release(long issuedCouponId, long orderId, @Nullable CouponClaimRow prefetched) {
    CouponClaimRow claim =
        prefetched == null ? null : context.get(Table.COUPON_CLAIMS, prefetched.id());
    if (claim != null
        && Objects.equals(claim.orderId(), orderId)
        && claim.issuedCouponId() == issuedCouponId) {
      CouponIssuer.release(claim, context);
    } else {
      update(issuedCouponId, IssuedCouponStatus.ISSUED, null);
    }
  }

  private void update(long id, IssuedCouponStatus status, @Nullable Instant usedAt) {
    IssuedCouponRow coupon = context.get(Table.ISSUED_COUPONS, id);
    context.update(Table.ISSUED_COUPONS, coupon, coupon.with(status, usedAt));
  }
}
