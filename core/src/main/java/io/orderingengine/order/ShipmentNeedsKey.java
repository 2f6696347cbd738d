package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * Units of the order have shipped, and only the replacements of an {@linkplain Orders#exchange
 * exchange} are left. {@link Orders#ship(OrderId)} cannot tell a new parcel from a repeated call.
 *
 * @param orderId the order
 */
public record ShipmentNeedsKey(OrderId orderId) implements Rejection {
  @Override
  public String code() {
    return "SHIPMENT_NEEDS_KEY";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return ("Order %s has shipped before, so this call may be a repeat. To ship its replacement,"
            + " call ship(orderId, NewShipment.ofRest(), key).")
        .formatted(orderId);
  }
}
