package io.orderingengine.internal;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.internal.command.coupon.ChangeCouponEnd;
import io.orderingengine.internal.command.coupon.UpdateIssuedCouponExpiry;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes the end date of a coupon and of its issued coupons. Thread-safe.
 *
 * <p>An order uses the earlier of the coupon's end and the issued coupon's end. A new end is stored
 * on the coupon first, where it takes effect immediately and applies to coupons that are issued
 * later. The existing issued coupons are then updated in chunks. Until an issued coupon is updated,
 * only a process that has cached the old coupon may still accept an order with it.
 *
 * <p>Until all chunks are done, the coupon stores the earliest end that an issued coupon may still
 * have. If the process dies or the end is changed concurrently, the next change or a repeated call
 * therefore finds all remaining issued coupons.
 *
 * <p>In the application's transaction, all steps commit together. The first step locks the coupon,
 * so the coupon cannot be issued until the commit.
 *
 * <p>The end is copied to the issued coupons so that a checkout needs to guard only its own issued
 * coupon, and does not lock the coupon's row.
 */
final class CouponEndDateUpdater {
  /** The number of issued coupons that one command updates. */
  private static final int CHUNK = 1_000;

  private final CommandGateway gateway;

  CouponEndDateUpdater(CommandGateway gateway) {
    this.gateway = gateway;
  }

  /**
   * Changes the end of a coupon.
   *
   * @param end the new end, or null to end the coupon now
   */
  Outcome<Coupon> change(CouponId id, @Nullable Instant end) {
    Outcome<Coupon> changed = gateway.run(new ChangeCouponEnd(id, end));
    if (changed.isAccepted()) {
      changeIssued(
          gateway.readLatest(
              queries -> Objects.requireNonNull(queries.find(Table.COUPONS, id.value())),
              gateway.deadline()));
    }
    return changed;
  }

  private void changeIssued(CouponRow coupon) {
    IssuedCouponRow last = null;
    boolean isDone = coupon.earlierEnd() == null;
    while (!isDone) {
      IssuedCouponRow after = last;
      List<IssuedCouponRow> issued =
          gateway.readLatest(
              queries -> queries.issuedCouponsOf(coupon.id(), after, CHUNK), gateway.deadline());
      boolean areLast = issued.size() < CHUNK;
      boolean isCurrent =
          gateway.run(new UpdateIssuedCouponExpiry(coupon, issued, areLast)).orElseThrow();
      isDone = areLast || !isCurrent;
      last = areLast ? null : issued.get(CHUNK - 1);
    }
  }
}
