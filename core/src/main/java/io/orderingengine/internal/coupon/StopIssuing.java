package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.StoredSubtype;
import io.orderingengine.support.CouponEndEncoding;

/**
 * Ends a coupon's issuing period at the epoch. Unlike the current time, that closes the period for
 * every clock, and {@link ChangeCouponEnd} never mistakes it for the coupon's end date.
 */
record StopIssuing(CouponId id) implements CouponCommand {
  @Override
  public String kind() {
    return "stop-issuing";
  }

  @Override
  public Decision<Coupon> decide(CouponRow row, DecisionContext context) {
    var after = new CouponRowBuilder(row);
    after.issueUntil = CouponEndEncoding.CLOSED;
    after.usableUntil = CouponEndEncoding.usableUntilAfterStop(row.usableUntil());
    if (after.build().equals(row)) {
      return unchanged(row, context);
    }
    after.modifiedAt = context.now();
    return update(row, after.build(), StoredSubtype.COUPON_END_CHANGED, context);
  }
}
