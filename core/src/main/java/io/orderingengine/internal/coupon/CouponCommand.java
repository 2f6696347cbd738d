package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotFound;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.ReadBackCommand;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.StoredSubtype;
import io.orderingengine.spi.Table;
import java.time.Instant;

/** A command that changes a coupon, and is rejected if the coupon does not exist. */
interface CouponCommand extends ReadBackCommand<Coupon> {
  CouponId id();

  /** Decides the command after the coupon was found. */
  Decision<Coupon> decide(CouponRow row, DecisionContext context);

  @Override
  default RowKeys keys() {
    return RowKeys.builder().row(Table.COUPONS, id().value()).build();
  }

  @Override
  default Decision<Coupon> decide(DecisionContext context) {
    CouponRow row = context.find(Table.COUPONS, id().value());
    return row == null ? Decision.reject(new CouponNotFound(id())) : decide(row, context);
  }

  /** Updates the coupon, emits an event and accepts the command. */
  default Decision<Coupon> update(
      CouponRow before, CouponRow after, EventType type, long amount, DecisionContext context) {
    context.update(Table.COUPONS, before, after);
    context.emit(type, before.id(), 0, amount);
    return Decision.acceptAndRead(context, this, before.id());
  }

  /**
   * Updates the coupon without changing its quantity, emits an event with the given subtype, and
   * accepts the command.
   */
  default Decision<Coupon> update(
      CouponRow before, CouponRow after, StoredSubtype change, DecisionContext context) {
    context.update(Table.COUPONS, before, after);
    context.emit(EventType.COUPON_EXTENDED, change, before.id());
    return Decision.acceptAndRead(context, this, before.id());
  }

  /** Accepts the command without changes, and guards the coupon against concurrent changes. */
  default Decision<Coupon> unchanged(CouponRow row, DecisionContext context) {
    context.guard(Table.COUPONS, row);
    return Decision.acceptAndRead(context, this, row.id());
  }

  @Override
  default Coupon read(StoreQueries queries, long resultId, Instant now) {
    return CouponConverter.coupon(requireVisible(queries.find(Table.COUPONS, resultId)));
  }
}
