package io.orderingengine.spi;

import java.time.Instant;

/**
 * A row of {@code refund_item}: the units of one order item in a refund. It is inserted together
 * with the refund. All amounts are for these units together.
 *
 * @param price the price before discounts; for a replacement, that of the units that it replaced
 * @param withheld what the shop has kept
 */
public record RefundItemRow(
    long id,
    long orderId,
    long refundId,
    long orderItemId,
    long quantity,
    long price,
    long discountShare,
    long charge,
    long withheld,
    Instant createdAt)
    implements OrderFactRow {}
