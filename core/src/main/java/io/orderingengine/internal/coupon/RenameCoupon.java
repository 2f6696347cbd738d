package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.StoredSubtype;

/** Renames a coupon. Does nothing if the name is unchanged. */
record RenameCoupon(CouponId id, String name) implements CouponCommand {
  @Override
  public String kind() {
    return "rename-coupon";
  }

  @Override
  public Decision<Coupon> decide(CouponRow row, DecisionContext context) {
    return name.equals(row.name())
        ? unchanged(row, context)
        : update(row, row.renamed(name, context.now()), StoredSubtype.COUPON_RENAMED, context);
  }
}
