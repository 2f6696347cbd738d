package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Changes the end date of a coupon and of its issued coupons. Thread-safe.
 *
 * <p>Each issued coupon has a copy of the end date, so that a checkout guards only its own issued
 * coupon and does not lock the shared coupon row. A checkout applies the earlier of the two dates.
 *
 * <p>The new date is first stored on the coupon. It takes effect immediately, also for coupons that
 * are issued later. The existing issued coupons are then updated in chunks. In the meantime, only a
 * process that has cached the old coupon row may still apply the old date.
 *
 * <p>Until the last chunk is done, the coupon also stores the earliest date that an issued coupon
 * may still have. If a crash or a concurrent change interrupts the update, the next call uses that
 * date to find the remaining issued coupons.
 *
 * <p>In the application's transaction, all steps commit together. The first step locks the coupon,
 * so the coupon cannot be issued until the commit.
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
    var command = new ChangeCouponEnd(id, end);
    return gateway.run(command.kind(), call -> withIssued(id, call.run(command)));
  }

  private Outcome<Coupon> withIssued(CouponId id, Outcome<Coupon> changed) {
    if (changed.isAccepted()) {
      changeIssued(
          gateway
              .reader()
              .readLatest(
                  queries -> Objects.requireNonNull(queries.find(Table.COUPONS, id.value())),
                  gateway.reader().deadline()));
    }
    return changed;
  }

  private void changeIssued(CouponRow coupon) {
    IssuedCouponRow last = null;
    boolean isDone = coupon.earlierEnd() == null;
    while (!isDone) {
      IssuedCouponRow after = last;
      List<IssuedCouponRow> issued =
          gateway
              .reader()
              .readLatest(
                  queries -> queries.issuedCouponsOf(coupon.id(), after, CHUNK),
                  gateway.reader().deadline());
      boolean areLast = issued.size() < CHUNK;
      boolean isCurrent =
          gateway
              .run(
                  new UpdateIssuedCouponExpiry(coupon, issued, claimTimes(coupon, issued), areLast))
              .orElseThrow();
      isDone = areLast || !isCurrent;
      last = areLast ? null : issued.get(CHUNK - 1);
    }
  }

  private Map<Long, Instant> claimTimes(CouponRow coupon, List<IssuedCouponRow> issued) {
    List<IssuedCouponRow> affected =
        issued.stream().filter(row -> UpdateIssuedCouponExpiry.needsClaim(row, coupon)).toList();
    RowIds ids = RowIds.of(affected, IssuedCouponRow::id);
    List<CouponClaimRow> claims =
        gateway
            .reader()
            .readLatest(
                queries -> queries.findByKeys(Table.COUPON_CLAIMS, ids),
                gateway.reader().deadline());
    return claims.stream()
        .collect(Collectors.toMap(CouponClaimRow::issuedCouponId, CouponClaimRow::createdAt));
  }
}
