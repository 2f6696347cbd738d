package io.orderingengine.spi;

import java.time.Instant;

/**
 * A row of {@code item_exchange}: units of one order item were replaced by a new item without a
 * price. The old units count among their item's {@code refunded} units, and the order's {@code
 * kept_amount} includes their value until the replacement comes back.
 *
 * @param amount the value of the old units, which passes to the replacement
 */
public record ItemExchangeRow(
    long id,
    long orderId,
    long returnedItemId,
    long replacementItemId,
    long quantity,
    long amount,
    Instant createdAt)
    implements OrderFactRow {}
