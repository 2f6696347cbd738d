package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotOpen;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Issues one coupon to one user, by itself or in a checkout; see {@link CouponClaimRow}.
 *
 * @param earlier the user's stored issued coupon, or null
 * @param claim the claim of {@code earlier}, or null
 */
public record CouponIssuer(
    CouponRow coupon,
    long userId,
    @Nullable IssuedCouponRow earlier,
    @Nullable CouponClaimRow claim,
    DecisionContext context) {
  /**
   * Reads an issued coupon's claim. Both are inserted together, so a missing claim never appears.
   */
  public static @Nullable CouponClaimRow claimOf(long issuedCouponId, StoreQueries queries) {
    return queries.findByKeys(Table.COUPON_CLAIMS, RowIds.of(issuedCouponId)).stream()
        .findAny()
        .orElse(null);
  }

  /** Returns whether only its claim can tell if the user holds this issued coupon. */
  public static boolean mayBeReleased(IssuedCouponRow issued) {
    return issued.status() == IssuedCouponStatus.USED && issued.usedAt() == null;
  }

  /** Makes a claimed coupon available to everybody again. */
  public static void release(CouponClaimRow claim, DecisionContext context) {
    CouponRow coupon = context.get(Table.COUPONS, claim.couponId());
    context.update(Table.COUPONS, coupon, coupon.plus(1, context.now()));
    IssuedCouponRow issued = context.get(Table.ISSUED_COUPONS, claim.issuedCouponId());
    context.update(Table.ISSUED_COUPONS, issued, issued.with(IssuedCouponStatus.USED, null));
    context.update(Table.COUPON_CLAIMS, claim, claim.released(context.now()));
  }

  /** Returns the issued coupon that the user holds or has used, or null. */
  public @Nullable IssuedCouponRow held() {
    return claim == null || claim.releasedAt() == null ? earlier : null;
  }

  public @Nullable Rejection checkAvailable() {
    CouponId id = CouponId.of(coupon.id());
    if (!isOpen(coupon, context.clockTime())) {
      return new CouponNotOpen(id, coupon.issueFrom(), coupon.issueUntil());
    }
    return coupon.quantity() == 0 ? new CouponSoldOut(id) : null;
  }

  private static boolean isOpen(CouponRow coupon, Instant now) {
    Instant from = coupon.issueFrom();
    Instant until = coupon.issueUntil();
    return (from == null || !now.isBefore(from)) && (until == null || now.isBefore(until));
  }

  /** Returns the unused coupon that the user would get, without storing it. */
  public IssuedCouponRow draft() {
    Instant now = context.now();
    Instant end =
        CouponConverter.effectiveExpiry(context.clockTime().plus(coupon.validity()), coupon);
    return earlier == null
        ? new IssuedCouponRow(
            context.nextId(), userId, coupon.id(), IssuedCouponStatus.ISSUED, null, end, now)
        : earlier.with(IssuedCouponStatus.ISSUED, null).expiringAt(end);
  }

  /**
   * Stores a {@link #draft}, used or not.
   *
   * @param unpaidOrder the order that releases the coupon unless it is paid, or null
   */
  public void issue(IssuedCouponRow issued, @Nullable Long unpaidOrder) {
    context.update(Table.COUPONS, coupon, coupon.plus(-1, context.now()));
    if (earlier != null && claim != null) {
      context.update(Table.ISSUED_COUPONS, earlier, issued);
      context.update(
          Table.COUPON_CLAIMS,
          claim,
          new CouponClaimRow(
              claim.id(),
              claim.issuedCouponId(),
              claim.couponId(),
              unpaidOrder,
              null,
              context.now()));
    } else {
      context.insert(Table.ISSUED_COUPONS, issued);
      if (unpaidOrder != null) {
        context.insert(
            Table.COUPON_CLAIMS,
            new CouponClaimRow(
                context.nextId(), issued.id(), coupon.id(), unpaidOrder, null, context.now()));
      }
    }
    context.emit(EventType.COUPON_ISSUED, issued.id(), userId, 0);
  }
}
