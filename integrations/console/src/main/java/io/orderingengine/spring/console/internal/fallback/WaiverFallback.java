package io.orderingengine.spring.console.internal.fallback;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.value.Outcome;
import java.util.function.LongFunction;

/**
 * Keeps the released Waive action working through a decorator that does not forward {@link
 * Orders#waive}: accepts the order unpaid, and refunds its amount due.
 */
public final class WaiverFallback {
  private WaiverFallback() {}

  public static boolean appliesTo(Order order) {
    return order.status() == OrderStatus.PLACED
        && order.toPay().isPositive()
        && !order.heldFromProviders().isNegative();
  }

  /**
   * Waives all that is due. {@code atVersion} returns a view that expects that version of the
   * order.
   */
  public static Outcome<Refund> waive(Order order, long version, LongFunction<Orders> atVersion) {
    return atVersion
        .apply(version)
        .acceptUnpaid(order.id())
        .map(accepted -> refundDue(atVersion.apply(accepted.version()), accepted));
  }

  /** Throws if the refund fails, because a rejection would hide that the order was accepted. */
  private static Refund refundDue(Orders orders, Order accepted) {
    try {
      return orders.refund(accepted.id(), accepted.toPay()).orElseThrow();
    } catch (StoreException failure) {
      throw new OutcomeUnknownException(failure.toString(), failure);
    }
  }
}
