package io.orderingengine.spi;

import java.time.Instant;

/**
 * A row of {@code write_off_end}: a voided shipment has ended a write-off, so the amount is due
 * again.
 */
public record WriteOffEndRow(long id, long orderId, long writeOffId, Instant createdAt)
    implements OrderFactRow {}
