package io.orderingengine.internal.command.order;

import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRow;

/**
 * The mark of an order that looks like open work by its other columns, but needs none. Examples are
 * an order that was refunded before shipping, and a chargeback that was written off. A store can
 * leave marked orders out of its indexes, so that open work costs the same at any age of the shop.
 *
 * <p>The mark is {@code open_payments = 0} instead of null. Engines on schema version 7 treat both
 * values alike and write null with every change, so they cannot leave an outdated mark. A missing
 * mark only costs time.
 */
public final class ClosedOrderMark {
  static final Long VALUE = 0L;

  private ClosedOrderMark() {}

  public static boolean isOn(OrderRow order) {
    return VALUE.equals(order.openPayments());
  }

  /** Returns whether an order has nothing to ship, to collect or to close. */
  public static boolean fits(OrderFacts order, boolean isWrittenOff) {
    boolean shipsNothing =
        order.status() == OrderStatus.CANCELLED
            || order.units().shippedAt() != null
            || order.units().unreturnedUnits() == 0;
    return order.status() != OrderStatus.PLACED
        && order.lifecycle().openPayments() == 0
        && shipsNothing
        && order.units().unitsToShip() == 0
        && (isWrittenOff || order.amountDue() == 0);
  }
}
