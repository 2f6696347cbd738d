package io.orderingengine.spi;

import java.time.Instant;

/**
 * A row of {@code order_item_tax}: the rate of an item that does not have its order's {@linkplain
 * OrderTaxRow#isDefault default rate}. It is inserted together with the order, and never changes.
 *
 * @param percentMicros the rate in millionths of a percent
 */
public record OrderItemTaxRow(
    long id, long orderId, long orderItemId, long percentMicros, Instant createdAt)
    implements OrderFactRow {}
