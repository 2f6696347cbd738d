package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.TooFewCoupons;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;

/** Increases or decreases the number of coupons that can be issued. */
record ChangeCouponQuantity(CouponId id, long coupons)
    implements CouponCommand, IdempotentCommand<Coupon> {
  @Override
  public String kind() {
    return "extend-coupon";
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    fingerprint.number(id.value()).number(coupons);
  }

  @Override
  public Decision<Coupon> decide(CouponRow row, DecisionContext context) {
    if (coupons > 0 && coupons > Long.MAX_VALUE - row.openingQuantity()) {
      return Decision.reject(new AmountOutOfRange("quantity", Money.of(coupons)));
    }
    if (coupons < -row.quantity()) {
      return Decision.reject(new TooFewCoupons(id, row.quantity()));
    }
    return update(
        row, row.extended(coupons, context.now()), EventType.COUPON_EXTENDED, coupons, context);
  }
}
