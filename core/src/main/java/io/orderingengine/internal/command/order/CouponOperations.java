package io.orderingengine.internal.command.order;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.internal.command.Fingerprint;
import io.orderingengine.internal.order.mapper.ChosenCoupon;
import io.orderingengine.internal.order.mapper.OrderResults;
import io.orderingengine.internal.order.model.CustomerCoupon;
import io.orderingengine.internal.order.model.Line;
import io.orderingengine.internal.order.model.SalesOrder;
import io.orderingengine.internal.rows.CouponProductRows;
import io.orderingengine.order.Order;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.value.Rejection;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The {@link OrderOperation}s that give an unpaid order a coupon, held or claimed. */
public final class CouponOperations {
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

  public static OrderOperation<Order> apply(ChosenCoupon.Choice choice) {
    return of(APPLY, choice, null);
  }

  public static OrderOperation<Order> pay(ChosenCoupon.Choice choice) {
    return of(PAY, choice, null);
  }

  /**
   * Only the user's issued coupon tells the key of an earlier claim, and only the coupon tells
   * whether it lists products, so both take a second read.
   */
  private static OrderOperation<Order> of(
      Use use, ChosenCoupon.Choice choice, @Nullable UniqueKey<CouponClaimRow> claim) {
    return OrderOperation.<Order>deciding(
            use.kind,
            (order, keys) -> {
              OrderKeys.addRepricingKeys(order, claim == null ? keys : keys.row(claim));
              choice.addKeys(order.order().userId(), keys);
            },
            update -> {
              UniqueKey<CouponClaimRow> needed =
                  choice.claimKey(update.order().facts().userId(), update.context());
              CouponRow unread = choice.withUnreadScope(update.context());
              if (unread == null && (needed == null || needed.equals(claim))) {
                return update.decide(call(use, choice, update));
              }
              RowIds options = RowIds.of(update.order().facts().goods().lines(), Line::optionId);
              return update.continueWith(
                  queries ->
                      of(
                          use,
                          unread == null
                              ? choice
                              : choice.withScope(
                                  unread, CouponProductRows.options(options, queries), queries),
                          needed));
            })
        .keyed(fingerprint -> describe(choice, fingerprint), OrderResults::readOrder);
  }

  private static @Nullable Rejection call(Use use, ChosenCoupon.Choice choice, OrderUpdate update) {
    SalesOrder order = update.order();
    ChosenCoupon coupon = update.coupons().choose(choice, order.facts().userId());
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
