package io.orderingengine.payment;

import io.orderingengine.order.OrderId;
import io.orderingengine.value.Rejection;

/**
 * The order has no amount due, or still has units to ship.
 *
 * @param orderId the order
 * @param unitsToShip the units to ship, cancel or refund first, or 0 if there is nothing to write
 *     off
 */
public record WriteOffRefused(OrderId orderId, long unitsToShip) implements Rejection {
  @Override
  public String code() {
    return "WRITE_OFF_REFUSED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return unitsToShip == 0
        ? "Order %s has no amount due.".formatted(orderId)
        : ("Order %s has units left to ship (%s); cancel it or refund those units first. If they"
                + " have left, record the shipment with NewShipment.alreadyLeft().")
            .formatted(orderId, unitsToShip);
  }
}
