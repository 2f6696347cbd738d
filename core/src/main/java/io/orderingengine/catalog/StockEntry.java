package io.orderingengine.catalog;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One change in the history of a stock. Immutable.
 *
 * @param id the entry's number
 * @param units the units added; negative if they were ordered or removed
 * @param orderId the number of the order that took them, or whose units came back; otherwise null
 * @param reason the text of {@link Catalog#withReason}; {@code shortage} for units that went into
 *     or out of a {@linkplain StockLevel#shortage shortage}; {@code not restocked} for those of an
 *     order that was cancelled without restocking and without a reason; otherwise null
 * @param createdAt when the stock changed
 */
public record StockEntry(
    long id, long units, @Nullable Long orderId, @Nullable String reason, Instant createdAt) {}
