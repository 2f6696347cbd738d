package io.orderingengine.order;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A parcel with some or all units of an order. Immutable.
 *
 * @param id the id, unique among the order's shipments
 * @param orderId the order
 * @param items the units, in the same sequence as the order's items
 * @param reference a reference such as a tracking number, or null
 * @param createdAt when the shipment was recorded
 * @param voidedAt when the shipment was {@linkplain Orders#voidShipment voided}, or null
 */
public record Shipment(
    long id,
    OrderId orderId,
    List<ShipmentItem> items,
    @Nullable String reference,
    Instant createdAt,
    @Nullable Instant voidedAt) {
  /** Creates a shipment with an immutable copy of the items. */
  public Shipment {
    items = List.copyOf(items);
  }
}
