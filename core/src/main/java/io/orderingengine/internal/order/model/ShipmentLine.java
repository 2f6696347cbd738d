package io.orderingengine.internal.order.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The units of one line in one shipment.
 *
 * @param shipmentId the id that the lines of a shipment share, or {@link #UNNUMBERED}
 * @param reference the shipment's reference, such as a tracking number, or null
 * @param voidedAt when the shipment was voided, or null
 */
public record ShipmentLine(
    long shipmentId,
    long lineId,
    long optionId,
    long units,
    @Nullable String reference,
    Instant shippedAt,
    @Nullable Instant voidedAt) {

  /** The id of a new shipment, which gets its number when it is stored. */
  public static final long UNNUMBERED = 0;

  ShipmentLine with(@Nullable String nextReference, @Nullable Instant nextVoidedAt) {
    return new ShipmentLine(
        shipmentId, lineId, optionId, units, nextReference, shippedAt, nextVoidedAt);
  }
}
