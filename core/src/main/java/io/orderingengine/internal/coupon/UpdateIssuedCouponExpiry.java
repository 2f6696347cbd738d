package io.orderingengine.internal.coupon;

import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Applies a coupon's new end date to a batch of its issued coupons. Includes used coupons, because
 * cancelling an order makes its coupon usable again.
 *
 * <p>If another command has changed the end date in the meantime, this command changes nothing and
 * returns false. All issued coupons are then updated to the newer end date instead.
 *
 * @param coupon the coupon with its new end date
 * @param claimedAt when each claimed coupon was last issued, by the issued coupon's id. These times
 *     need no guard, because a coupon that is issued again in the meantime already has the right
 *     expiry
 * @param isLastBatch whether this is the last batch
 */
record UpdateIssuedCouponExpiry(
    CouponRow coupon,
    List<IssuedCouponRow> issued,
    Map<Long, Instant> claimedAt,
    boolean isLastBatch)
    implements Command<Boolean> {
  /** Returns whether a later start of its validity could change an issued coupon's new expiry. */
  static boolean needsClaim(IssuedCouponRow issued, CouponRow coupon) {
    Instant latest = Objects.requireNonNull(coupon.usableUntil());
    return !expiry(issued, issued.createdAt(), coupon).equals(expiry(issued, latest, coupon));
  }

  @Override
  public String kind() {
    return "expire-coupons";
  }

  @Override
  public boolean needsFreshRows() {
    return true;
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder()
        .row(Table.COUPONS, coupon.id())
        .rows(Table.ISSUED_COUPONS, RowIds.of(issued, IssuedCouponRow::id))
        .build();
  }

  @Override
  public Decision<Boolean> decide(DecisionContext context) {
    CouponRow current = context.get(Table.COUPONS, coupon.id());
    if (!Objects.equals(current.usableUntil(), coupon.usableUntil())
        || !Objects.equals(current.earlierEnd(), coupon.earlierEnd())) {
      return Decision.accept(context, false, 0);
    }
    if (isLastBatch) {
      context.update(Table.COUPONS, current, current.ended());
    } else {
      context.guard(Table.COUPONS, current);
    }
    for (IssuedCouponRow known : issued) {
      IssuedCouponRow row = context.get(Table.ISSUED_COUPONS, known.id());
      Instant end = expiry(row, claimedAt.getOrDefault(row.id(), row.createdAt()), current);
      if (!end.equals(row.expiredAt())) {
        context.update(Table.ISSUED_COUPONS, row, row.expiringAt(end));
      }
    }
    return Decision.accept(context, true, 0);
  }

  /**
   * Returns an issued coupon's new expiry time. If a previous end date had shortened the issued
   * coupon's validity, the full validity is restored. Otherwise the current expiry time is kept. In
   * both cases, the result is capped at the coupon's new end date.
   */
  private static Instant expiry(IssuedCouponRow issued, Instant validFrom, CouponRow coupon) {
    Instant current = issued.expiredAt();
    Instant whole = validFrom.plus(coupon.validity());
    boolean wasCut =
        CouponConverter.isReached(coupon.earlierEnd(), current) && whole.isAfter(current);
    return CouponConverter.effectiveExpiry(wasCut ? whole : current, coupon);
  }
}
