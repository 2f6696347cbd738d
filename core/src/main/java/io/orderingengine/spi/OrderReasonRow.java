package io.orderingengine.spi;

import io.orderingengine.order.OrderReason;
import java.time.Instant;

/**
 * A row of {@code order_reason}: the reason that the application gave for changing an order.
 *
 * @param version the order's version after the change
 */
public record OrderReasonRow(
    long id,
    long orderId,
    long version,
    OrderReason.Change kind,
    @Column(isCorrectable = true) String reason,
    Instant createdAt)
    implements OrderFactRow {}
