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
 * Changes when coupons end. Thread-safe.
 *
 * <p>Orders go by the earlier of two ends: the coupon's, and that of the issued coupon. So a new
 * end of the coupon applies at once, also to those that are issued from now on, and the others
 * follow in steps. Only a process that remembers the old coupon may accept an order until the
 * issued coupon has changed too.
 *
 * <p>Until all have followed, the coupon remembers the earliest end that they may still have. So if
 * the process dies, or others change the end meanwhile, the next change or a repeated call finds
 * all of them.
 *
 * <p>In the application's transaction, all steps commit together. The first one locks the coupon,
 * so no other is issued until then. Copying the end is what lets checkouts leave the coupon's row
 * unlocked: a checkout guards only its own issued coupon.
 */
final class CouponEnds {
  /** How many issued coupons are changed together. */
  private static final int CHUNK = 1_000;

  private final CommandGateway gateway;

  CouponEnds(CommandGateway gateway) {
    this.gateway = gateway;
  }

  /**
   * Changes the end of a coupon.
   *
   * @param end the new end, or null for now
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
