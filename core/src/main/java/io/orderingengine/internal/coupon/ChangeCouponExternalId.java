package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotFound;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.ChangeExternalId;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.StoredSubtype;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Changes or clears the external id of a coupon. */
record ChangeCouponExternalId(long id, @Nullable String externalId)
    implements ChangeExternalId<CouponRow, Coupon> {
  @Override
  public Table<CouponRow> table() {
    return Table.COUPONS;
  }

  @Override
  public Rejection notFound() {
    return new CouponNotFound(CouponId.of(id));
  }

  @Override
  public void write(CouponRow row, DecisionContext context) {
    var after = new CouponRowBuilder(row);
    after.externalId = externalId;
    after.modifiedAt = context.now();
    context.update(table(), row, after.build());
    context.emit(EventType.COUPON_EXTENDED, StoredSubtype.COUPON_RENAMED, id);
  }

  @Override
  public Coupon read(StoreQueries queries, long resultId, Instant now) {
    return CouponConverter.coupon(requireVisible(queries.find(table(), resultId)));
  }
}
