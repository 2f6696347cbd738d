package io.orderingengine.internal.command.coupon;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.FromRows;
import io.orderingengine.spi.CouponRow;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Changes a coupon's end. {@link ChangeExpiry} then does so for those that were issued.
 *
 * @param end the new end; one that has passed, or null, stops the coupon now
 */
public record ChangeCouponEnd(CouponId id, @Nullable Instant end) implements CouponCommand {
  @Override
  public String kind() {
    return end == null ? "stop-coupon" : "change-coupon-end";
  }

  @Override
  public Decision<Coupon> decide(CouponRow row, DecisionContext context) {
    Instant now = context.now();
    Instant next = end == null || end.isBefore(now) ? now : end;
    boolean isStop = next.equals(now);
    boolean isSame =
        isStop ? FromRows.isOver(row.usableUntil(), now) : next.equals(row.usableUntil());
    if (isSame) {
      return unchanged(row, context);
    }
    CouponRow after = row.ending(next, now);
    return isStop
        ? update(row, after, EventType.COUPON_STOPPED, 0, context)
        : update(row, after, EventSubtype.COUPON_END_CHANGED, context);
  }
}
