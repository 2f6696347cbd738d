package io.orderingengine.order;

import io.orderingengine.value.Money;
import java.time.Instant;

/**
 * Units of an order item that were {@linkplain Orders#exchange replaced} by a new item. Immutable.
 *
 * @param id the exchange's id
 * @param returnedItemId the {@linkplain OrderItem#id item} whose units were given up
 * @param replacementItemId the item that was added
 * @param quantity the number of units
 * @param value what the old units cost, before any {@linkplain NewRefund#addReduction reduction}.
 *     For what returning the replacement refunds, see {@link OrderLine#refundable}
 * @param createdAt when the units were exchanged
 */
public record Exchange(
    long id,
    long returnedItemId,
    long replacementItemId,
    long quantity,
    Money value,
    Instant createdAt) {}
