package io.orderingengine.internal.command;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;

/**
 * Lets issued coupons expire as the new end of their coupon demands. Used ones too, because a
 * cancelled order gives its coupon back.
 *
 * <p>Returns false, and changes nothing, if the end was changed again: whoever did so looks after
 * all that were issued.
 *
 * @param coupon the coupon with its new end
 * @param areLast whether all others have the new end already
 */
public record ChangeExpiry(CouponRow coupon, List<IssuedCouponRow> issued, boolean areLast)
    implements Command<Boolean> {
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
  public Decision<Boolean> decide(Rows rows, Instant now, Ids ids) {
    CouponRow present = Command.here(Table.COUPONS, coupon.id(), rows);
    if (!Objects.equals(present.usableUntil(), coupon.usableUntil())
        || !Objects.equals(present.earlierEnd(), coupon.earlierEnd())) {
      return Decision.accept(false, 0, Changes.none());
    }
    Changes.Builder changes = Changes.builder();
    changes.update(Table.COUPONS, present, areLast ? present.ended() : present);
    for (IssuedCouponRow known : issued) {
      IssuedCouponRow row = Command.here(Table.ISSUED_COUPONS, known.id(), rows);
      Instant end = expiry(row, present);
      if (!end.equals(row.expiredAt())) {
        changes.update(Table.ISSUED_COUPONS, row, row.expiringAt(end));
      }
    }
    return Decision.accept(true, 0, changes.build());
  }

  /**
   * When an issued coupon expires: at the new end, if that is earlier. One that could be used until
   * an earlier end was cut by it, and gets back what it has lost. All others have an end of their
   * own.
   */
  private static Instant expiry(IssuedCouponRow issued, CouponRow coupon) {
    Instant present = issued.expiredAt();
    Instant whole = issued.createdAt().plus(coupon.validityMicros(), ChronoUnit.MICROS);
    boolean wasCut = FromRows.isOver(coupon.earlierEnd(), present) && whole.isAfter(present);
    return FromRows.end(wasCut ? whole : present, coupon);
  }
}
