package io.orderingengine.spi;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code refund_part}: a refund of the fee, or a change of an item's price reduction. An
 * item's rows add up to the reduction of its remaining units. All of an order's rows are included
 * in its {@code other_refunds}.
 *
 * @param refundId the refund, or null if an exchange has moved a reduction to its replacement
 * @param orderItemId the item, or null for the fee
 * @param amount negative for the share of units that were returned or exchanged
 */
public record RefundPartRow(
    long id,
    long orderId,
    @Nullable Long refundId,
    @Nullable Long orderItemId,
    long amount,
    Instant createdAt)
    implements OrderFactRow {}
