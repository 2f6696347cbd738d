package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The shipment cannot be voided, because its units were returned or the order is cancelled.
 *
 * @param orderId the order
 * @param shipmentId the shipment
 * @param status the order's status
 */
public record ShipmentNotVoidable(OrderId orderId, long shipmentId, OrderStatus status)
    implements Rejection {
  @Override
  public String code() {
    return "SHIPMENT_NOT_VOIDABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Shipment %s of order %s cannot be voided, because %s."
        .formatted(
            shipmentId,
            orderId,
            status == OrderStatus.CANCELLED ? "the order is cancelled" : "its units were returned");
  }
}
