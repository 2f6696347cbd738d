package io.orderingengine.internal.command.checkout;

import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotFound;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.coupon.CouponIssuer;
import io.orderingengine.internal.order.mapper.OrderCoupons;
import io.orderingengine.internal.order.model.Discounts;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.value.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * The coupon of a new order: none, one that the user holds, or one that the checkout claims. Used
 * for one decision; not thread-safe.
 */
final class CheckoutCoupon {
  private final Checkout checkout;
  private final DecisionContext context;
  private @Nullable IssuedCouponRow issued;

  /** Set if the coupon has yet to be issued. */
  private @Nullable CouponIssuer issuer;

  CheckoutCoupon(Checkout checkout, DecisionContext context) {
    this.checkout = checkout;
    this.context = context;
  }

  static void addKeys(Checkout checkout, RowKeys.Builder keys) {
    IssuedCouponId held = checkout.issuedCouponId();
    CouponId claimed = checkout.claimedCouponId();
    if (held != null) {
      keys.row(Table.ISSUED_COUPONS, held.value());
    } else if (claimed != null) {
      keys.row(Table.COUPONS, claimed.value()).row(issuedKey(checkout, claimed));
    }
  }

  private static UniqueKey<IssuedCouponRow> issuedKey(Checkout checkout, CouponId claimed) {
    return Table.ISSUED_COUPONS.key(checkout.userId().value(), claimed.value());
  }

  /** Returns the key of the user's earlier claim if the decision needs that row, or null. */
  @Nullable UniqueKey<CouponClaimRow> claimKey() {
    CouponId claimed = checkout.claimedCouponId();
    IssuedCouponRow earlier = claimed == null ? null : context.find(issuedKey(checkout, claimed));
    return earlier != null && CouponIssuer.mayBeReleased(earlier)
        ? Table.COUPON_CLAIMS.key(earlier.id())
        : null;
  }

  @Nullable Rejection applyTo(Discounts discounts) {
    IssuedCouponId held = checkout.issuedCouponId();
    CouponId claimed = checkout.claimedCouponId();
    if (held != null) {
      issued = context.find(Table.ISSUED_COUPONS, held.value());
      return discounts.applyCoupon(
          held,
          new OrderCoupons(context).find(held.value()),
          checkout.userId().value(),
          context.now());
    }
    return claimed == null ? null : claim(claimed, discounts);
  }

  private @Nullable Rejection claim(CouponId id, Discounts discounts) {
    CouponRow coupon = context.find(Table.COUPONS, id.value());
    if (coupon == null) {
      return new CouponNotFound(id);
    }
    UniqueKey<CouponClaimRow> claim = claimKey();
    var source =
        new CouponIssuer(
            coupon,
            checkout.userId().value(),
            context.find(issuedKey(checkout, id)),
            claim == null ? null : context.find(claim),
            context);
    issued = source.held();
    if (issued == null) {
      Rejection rejection = source.checkAvailable();
      if (rejection != null) {
        return rejection;
      }
      issuer = source;
      issued = source.draft();
    }
    return discounts.applyCoupon(
        IssuedCouponId.of(issued.id()),
        OrderCoupons.decode(issued, coupon),
        issued.userId(),
        context.now());
  }

  @Nullable IssuedCouponRow issued() {
    return issued;
  }

  void useFor(long orderId, boolean isPaid) {
    if (issued == null) {
      return;
    }
    IssuedCouponRow used = issued.with(IssuedCouponStatus.USED, context.now());
    if (issuer == null) {
      context.update(Table.ISSUED_COUPONS, issued, used);
    } else {
      issuer.issue(used, isPaid ? null : orderId);
    }
  }
}
