package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order has several shipments, and units that have not been returned, so it is unclear which
 * units came back.
 *
 * @param orderId the order
 * @param shipments the number of shipments that were not voided
 */
public record SeveralShipments(OrderId orderId, long shipments) implements Rejection {
  @Override
  public String code() {
    return "SEVERAL_SHIPMENTS";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return ("Order %s has %s shipments; call grantRefund for the units that came back first,"
            + " or returnAllUnpaid if all came back.")
        .formatted(orderId, shipments);
  }
}
