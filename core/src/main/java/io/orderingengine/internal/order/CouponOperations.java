package io.orderingengine.internal.order;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.order.mapper.ChosenCoupon;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.OrderResults;
import io.orderingengine.internal.order.model.CustomerCoupon;
import io.orderingengine.internal.order.model.SalesOrder;
import io.orderingengine.order.Order;
import io.orderingengine.value.Rejection;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The {@link OrderOperation}s that give an unpaid order a coupon, held or claimed. */
final class CouponOperations {
  private CouponOperations() {}

  /** A call of the model with the chosen coupon's id. */
  private interface Verb {
    @Nullable Rejection apply(
        SalesOrder order, IssuedCouponId coupon, CustomerCoupon.Lookup coupons);
  }

  /**
   * A use of a coupon.
   *
   * @param precondition the order's own reason against it, which precedes that of a sold-out coupon
   */
  private record Use(
      String kind, Function<SalesOrder, @Nullable Rejection> precondition, Verb verb) {}

  private static final Use APPLY =
      new Use("apply coupon", SalesOrder::checkRepriceable, SalesOrder::applyCoupon);
  private static final Use PAY =
      new Use("pay", SalesOrder::checkPayable, SalesOrder::payWithCoupon);

  static OrderOperation<Order> apply(ChosenCoupon.Choice choice) {
    return of(APPLY, choice);
  }

  static OrderOperation<Order> pay(ChosenCoupon.Choice choice) {
    return of(PAY, choice);
  }

  private static OrderOperation<Order> of(Use use, ChosenCoupon.Choice choice) {
    return OrderOperation.<Order>deciding(
            use.kind,
            (order, keys) -> {
              OrderKeys.addRepricingKeys(order, keys);
              choice.addKeys(order.order().userId(), keys);
            },
            update -> {
              ChosenCoupon coupon = update.coupons().choose(choice, update.order().facts());
              return coupon == null
                  ? Decision.needsRows()
                  : update.decide(call(use, coupon, update));
            })
        .reading(OrderParts.REPRICING)
        .keyed(fingerprint -> describe(choice, fingerprint), OrderResults::readOrder);
  }

  private static @Nullable Rejection call(Use use, ChosenCoupon coupon, OrderUpdate update) {
    SalesOrder order = update.order();

    IssuedCouponId id = coupon.id();
    if (id != null) {
      return use.verb.apply(order, id, update.coupons());
    }
    Rejection own = use.precondition.apply(order);
    return own == null ? coupon.unavailable() : own;
  }

  private static void describe(ChosenCoupon.Choice choice, Fingerprint fingerprint) {
    fingerprint.number(choice.held() == null ? null : choice.held().value());
    fingerprint.number(choice.claimed() == null ? null : choice.claimed().value());
  }
}
