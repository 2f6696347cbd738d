package io.orderingengine.spring.console;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the released Waive action working through a decorator that does not forward {@link
 * Orders#waive}: accepts the order unpaid, and refunds its amount due.
 */
final class WaiverFallback {
  private WaiverFallback() {}

  static boolean appliesTo(Order order) {
    return order.status() == OrderStatus.PLACED
        && order.toPay().isPositive()
        && !order.heldFromProviders().isNegative();
  }

  /** Waives an amount, or all that is due if it is null. The fallback waives only all of it. */
  static Outcome<Refund> waive(OrderForm form, @Nullable Money amount) {
    Order order = form.order();
    try {
      String key = form.context().keyOrNew();
      return amount == null
          ? form.keyedOrders().waive(order.id(), key)
          : form.keyedOrders().waive(order.id(), amount, key);
    } catch (UnsupportedOperationException notForwarded) {
      if (!appliesTo(order) || (amount != null && !amount.equals(order.toPay()))) {
        throw notForwarded;
      }
      return form.orders().acceptUnpaid(order.id()).map(accepted -> refundDue(form, accepted));
    }
  }

  /** Throws if the refund fails, because a rejection would hide that the order was accepted. */
  private static Refund refundDue(OrderForm form, Order accepted) {
    Orders orders = form.engine().orders().ifVersion(accepted.version()).withReason(form.reason());
    return PreparedAction.runMultiCommit(
        () -> orders.refund(accepted.id(), accepted.toPay()).orElseThrow());
  }
}
