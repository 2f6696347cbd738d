package io.orderingengine.spring.console.internal.page;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spring.console.internal.text.Html;
import java.util.Locale;
import java.util.Map;

/**
 * The color of a status label. Color is only an aid, because every status also has its own text.
 */
public enum StatusBadge {
  /** No action is needed. */
  GOOD,
  /** The shop has to take the next step, such as shipping. */
  OPEN,
  /** The shop is waiting for another party, such as the customer. */
  NOTICE,
  /** An operator should investigate. */
  PROBLEM,
  /** The order or coupon is no longer active. */
  CLOSED;

  private static final Map<Enum<?>, StatusBadge> BY_STATUS =
      Map.ofEntries(
          Map.entry(OrderState.AWAITING_PAYMENT, NOTICE),
          Map.entry(OrderState.AWAITING_SHIPMENT, OPEN),
          Map.entry(OrderState.ON_HOLD, NOTICE),
          Map.entry(OrderState.SHIPPED_UNPAID, NOTICE),
          Map.entry(OrderState.SHIPPED, GOOD),
          Map.entry(OrderState.TOPPED_UP, GOOD),
          Map.entry(OrderState.PAYMENT_REVERSED, PROBLEM),
          Map.entry(OrderState.REFUNDED, CLOSED),
          Map.entry(OrderState.EXPIRED, CLOSED),
          Map.entry(OrderState.CANCELLED, CLOSED),
          Map.entry(PendingRefund.Status.WAITING, NOTICE),
          Map.entry(PendingRefund.Status.SENDING, OPEN),
          Map.entry(PendingRefund.Status.NEEDS_OPERATOR, PROBLEM),
          Map.entry(IssuedCouponStatus.ISSUED, OPEN),
          Map.entry(IssuedCouponStatus.USED, GOOD),
          Map.entry(IssuedCouponStatus.EXPIRED, CLOSED));

  /**
   * Returns a colored badge if the enum constant is one of the engine's statuses. Otherwise,
   * returns the constant's label as plain text.
   */
  public static Object orLabel(Enum<?> constant, PageContext context) {
    StatusBadge badge = BY_STATUS.get(constant);
    return badge == null ? context.label(constant) : badge.of(constant, context);
  }

  public Html of(Enum<?> status, PageContext context) {
    return of(context.label(status));
  }

  public Html of(String text) {
    return tag("span", Map.of("class", "badge is-" + name().toLowerCase(Locale.ROOT)), text);
  }
}
