package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.STATE;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code shipment_item}: the units of one order item in one shipment. An order that was
 * shipped in one call without lines has no such rows.
 *
 * @param shipmentId the id that the rows of one shipment share
 * @param reference the shipment's reference, such as a tracking number, or null
 * @param voidedAt when the shipment was voided, or null
 */
public record ShipmentItemRow(
    long id,
    long shipmentId,
    long orderId,
    long orderItemId,
    long productDetailId,
    long quantity,
    @Column(STATE) @Nullable String reference,
    Instant createdAt,
    @Column(STATE) @Nullable Instant voidedAt)
    implements OrderFactRow {}
