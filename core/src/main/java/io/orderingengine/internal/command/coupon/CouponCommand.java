package io.orderingengine.internal.command.coupon;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotFound;
import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.Fingerprint;
import io.orderingengine.internal.command.FromRows;
import io.orderingengine.internal.command.RepeatableCommand;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;

/** A command that changes a coupon, and is rejected if the coupon does not exist. */
interface CouponCommand extends RepeatableCommand<Coupon> {
  CouponId id();

  /** Decides for a coupon that exists. */
  Decision<Coupon> decide(CouponRow row, DecisionContext context);

  @Override
  default void describe(Fingerprint content) {
    content.number(id().value());
  }

  @Override
  default RowKeys keys() {
    return RowKeys.builder().row(Table.COUPONS, id().value()).build();
  }

  @Override
  default Decision<Coupon> decide(DecisionContext context) {
    CouponRow row = context.find(Table.COUPONS, id().value());
    return row == null ? Decision.reject(new CouponNotFound(id())) : decide(row, context);
  }

  /** Accepts the update of a coupon, with its event. */
  default Decision<Coupon> update(
      CouponRow before, CouponRow after, EventType type, long amount, DecisionContext context) {
    context.update(Table.COUPONS, before, after);
    context.emit(type, before.id(), 0, amount);
    return context.acceptAndRead(this, before.id());
  }

  /** Accepts an update that leaves the quantity as it is. */
  default Decision<Coupon> update(
      CouponRow before, CouponRow after, EventSubtype change, DecisionContext context) {
    context.update(Table.COUPONS, before, after);
    context.emit(EventType.COUPON_EXTENDED, change, before.id());
    return context.acceptAndRead(this, before.id());
  }

  /** Accepts a command that finds the coupon as it should be. */
  default Decision<Coupon> unchanged(CouponRow row, DecisionContext context) {
    context.guard(Table.COUPONS, row);
    return context.acceptAndRead(this, row.id());
  }

  @Override
  default Coupon read(StoreQueries queries, long resultId, Instant now) {
    return FromRows.coupon(visible(queries.find(Table.COUPONS, resultId)));
  }
}
