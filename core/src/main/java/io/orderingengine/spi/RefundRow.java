package io.orderingengine.spi;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code refund}: a refund for an order, with or without returned units.
 *
 * @param balanceAmount the amount refunded to the balance if the order was paid partly from the
 *     balance and partly through a provider; otherwise null
 * @param deductedAmount the amount by which this refund lowered the amount due of an unpaid order,
 *     or null
 * @param releasedAmount the amount credited back to the user's balance, which was debited earlier
 *     to settle a chargeback; or null. Not included in {@code balanceAmount}
 * @param returnedAmount the part of the provider's share that was not sent, because the customer
 *     already had it through a refund outside the engine or a chargeback; or null
 * @param units the number of refunded units, or null before schema version 7
 */
public record RefundRow(
    long id,
    long orderId,
    long amount,
    Instant createdAt,
    @Nullable Long balanceAmount,
    @Nullable Long deductedAmount,
    @Nullable Long releasedAmount,
    @Nullable Long returnedAmount,
    @Nullable Long units)
    implements OrderFactRow {}
