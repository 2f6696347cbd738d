package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.StoredSubtype;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes a coupon's end date. {@link UpdateIssuedCouponExpiry} then applies the new date to the
 * issued coupons.
 *
 * @param end the new end date; null or a past time stops the coupon now
 */
record ChangeCouponEnd(CouponId id, @Nullable Instant end) implements CouponCommand {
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
        isStop ? CouponConverter.isReached(row.usableUntil(), now) : next.equals(row.usableUntil());
    if (isSame) {
      return unchanged(row, context);
    }
    CouponRow after = withEnd(row, next, now);
    return isStop
        ? update(row, after, EventType.COUPON_STOPPED, 0, context)
        : update(row, after, StoredSubtype.COUPON_END_CHANGED, context);
  }

  /**
   * Returns the coupon with a new end date. If the coupon's issuing period or validity period ended
   * on the old date, that period is changed to end on the new date.
   */
  private static CouponRow withEnd(CouponRow row, Instant end, Instant now) {
    Instant oldEnd = row.usableUntil();
    Instant issueUntil = row.issueUntil();
    boolean isIssuedToTheEnd =
        issueUntil == null
            || CouponConverter.isReached(oldEnd, issueUntil)
            || issueUntil.isAfter(end);
    boolean isValidToTheEnd =
        oldEnd != null
            && Duration.between(row.createdAt(), oldEnd)
                .equals(Duration.of(row.validityMicros(), ChronoUnit.MICROS));
    var copy = new CouponRowBuilder(row);
    copy.issueUntil = isIssuedToTheEnd ? end : issueUntil;
    copy.modifiedAt = now.isAfter(row.modifiedAt()) ? now : row.modifiedAt();
    copy.usableUntil = end;
    copy.earlierEnd = beforeAllEnds(row, end);
    return copy.build().validFor(isValidToTheEnd ? null : row.validity());
  }

  /**
   * Returns the time one microsecond before the earliest of the coupon's old and new end dates. The
   * microsecond is subtracted so that each of several concurrent end date changes stores a
   * different time.
   */
  private static Instant beforeAllEnds(CouponRow row, Instant end) {
    return Stream.of(row.usableUntil(), row.earlierEnd())
        .filter(Objects::nonNull)
        .reduce(end, (one, other) -> other.isBefore(one) ? other : one)
        .minus(1, ChronoUnit.MICROS);
  }
}
