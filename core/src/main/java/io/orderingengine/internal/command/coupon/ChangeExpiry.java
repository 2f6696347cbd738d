package io.orderingengine.internal.command.coupon;

import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.FromRows;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import java.time.Instant;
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
  public Decision<Boolean> decide(DecisionContext context) {
    CouponRow present = context.get(Table.COUPONS, coupon.id());
    if (!Objects.equals(present.usableUntil(), coupon.usableUntil())
        || !Objects.equals(present.earlierEnd(), coupon.earlierEnd())) {
      return context.accept(false, 0);
    }
    if (areLast) {
      context.update(Table.COUPONS, present, present.ended());
    } else {
      context.guard(Table.COUPONS, present);
    }
    for (IssuedCouponRow known : issued) {
      IssuedCouponRow row = context.get(Table.ISSUED_COUPONS, known.id());
      Instant end = expiry(row, present);
      if (!end.equals(row.expiredAt())) {
        context.update(Table.ISSUED_COUPONS, row, row.expiringAt(end));
      }
    }
    return context.accept(true, 0);
  }

  /**
   * When an issued coupon expires: at the new end, if that is earlier. One that could be used until
   * an earlier end was cut by it, and gets back what it has lost. All others have an end of their
   * own.
   */
  private static Instant expiry(IssuedCouponRow issued, CouponRow coupon) {
    Instant present = issued.expiredAt();
    Instant whole = issued.createdAt().plus(coupon.validity());
    boolean wasCut = FromRows.isOver(coupon.earlierEnd(), present) && whole.isAfter(present);
    return FromRows.end(wasCut ? whole : present, coupon);
  }
}
