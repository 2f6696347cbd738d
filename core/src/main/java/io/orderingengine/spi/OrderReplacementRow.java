package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;

import java.time.Instant;

/**
 * A row of {@code order_replacement}: one commit has cancelled an order, and placed another one
 * instead. The key lets an order have only one successor.
 *
 * @param replacedOrderId the cancelled order
 * @param orderId the new order
 * @param replacements how many orders the new one has replaced, directly or through its
 *     predecessors
 */
public record OrderReplacementRow(
    long id, @Column(KEY) long replacedOrderId, long orderId, long replacements, Instant createdAt)
    implements OrderFactRow {}
