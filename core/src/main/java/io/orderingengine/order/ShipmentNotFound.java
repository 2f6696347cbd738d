package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The order has no shipment with this id.
 *
 * @param orderId the order
 * @param shipmentId the shipment
 */
public record ShipmentNotFound(OrderId orderId, long shipmentId) implements Rejection {
  @Override
  public String code() {
    return "SHIPMENT_NOT_FOUND";
  }

  @Override
  public Kind kind() {
    return Kind.NOT_FOUND;
  }

  @Override
  public String message() {
    return "Order %s has no shipment %s.".formatted(orderId, shipmentId);
  }
}
