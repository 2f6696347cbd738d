package io.orderingengine.internal.order.mapper;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.internal.coupon.CouponConverter;
import io.orderingengine.internal.coupon.CouponIssuer;
import io.orderingengine.internal.coupon.CouponProductRows;
import io.orderingengine.internal.coupon.CouponTermsEncoding;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.order.model.CustomerCoupon;
import io.orderingengine.internal.order.model.Effects;
import io.orderingengine.internal.order.model.Line;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives the model its issued coupons, and writes an order's effects on them. Not thread-safe. */
public final class OrderCoupons implements CustomerCoupon.Lookup {
  private final DecisionContext context;
  private @Nullable ChosenCoupon chosen;

  OrderCoupons(DecisionContext context) {
    this.context = context;
  }

  static CustomerCoupon decode(
      IssuedCouponRow issued, CouponRow coupon, CustomerCoupon.@Nullable Scope scope) {
    return new CustomerCoupon(
        issued.userId(),
        issued.status() == IssuedCouponStatus.USED,
        CouponConverter.effectiveExpiry(issued.expiredAt(), coupon),
        CouponTermsEncoding.decode(coupon),
        scope);
  }

  /** Finds the coupon that the order is to use next, or returns null if that needs later reads. */
  public @Nullable ChosenCoupon choose(ChosenCoupon.Choice choice, OrderFacts order) {
    RowIds ids = RowIds.of(order.goods().lines(), Line::optionId);
    Function<StoreQueries, List<ProductOptionRow>> options =
        queries -> CouponProductRows.options(ids, queries);
    chosen =
        ChosenCoupon.find(
            choice, order.userId(), () -> context.later().lookUp("options", options), context);
    return chosen;
  }

  /**
   * {@inheritDoc} It must be the chosen coupon, or among the command's keys. Only the chosen coupon
   * has its scope.
   */
  @Override
  public @Nullable CustomerCoupon find(long issuedCouponId) {
    if (chosen != null && IssuedCouponId.of(issuedCouponId).equals(chosen.id())) {
      return chosen.coupon();
    }
    IssuedCouponRow issued = context.find(Table.ISSUED_COUPONS, issuedCouponId);
    return issued == null
        ? null
        : decode(issued, context.get(Table.COUPONS, issued.couponId()), null);
  }

  /** Returns {@link OrderRow#couponId} after a change of the coupon. */
  long couponId() {
    IssuedCouponRow issued = chosen == null ? null : chosen.issued();
    return issued == null ? 0 : issued.couponId();
  }

  /**
   * Writes an effect.
   *
   * @param claim the claim of the order's earlier coupon as it was prefetched, or null
   */
  void write(Effects.OnCoupon effect, OrderFacts order, @Nullable CouponClaimRow claim) {
    if (effect instanceof Effects.RestoreCoupon restore) {
      restore(restore.issuedCouponId());
    } else if (effect instanceof Effects.ReleaseCoupon release) {
      release(release.issuedCouponId(), order.id().value(), claim);
    } else {
      Objects.requireNonNull(chosen).useFor(order.id().value(), order.lifecycle().wasPaid());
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
      restore(issuedCouponId);
    }
  }

  private void restore(long id) {
    IssuedCouponRow coupon = context.get(Table.ISSUED_COUPONS, id);
    context.update(Table.ISSUED_COUPONS, coupon, coupon.with(IssuedCouponStatus.ISSUED, null));
  }
}
