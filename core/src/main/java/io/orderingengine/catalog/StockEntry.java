package io.orderingengine.catalog;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An entry in an option's stock history. Immutable.
 *
 * @param id the entry's id
 * @param units the change in stock: positive if units were added, negative if they were ordered or
 *     removed
 * @param orderId the id of the order that caused the change, or null if no order was involved
 * @param reason the text passed to {@link Catalog#withReason}, or null. The engine also writes
 *     reasons itself: {@code shortage} if the entry changes a {@linkplain StockLevel#shortage
 *     shortage}, {@code incoming} if {@linkplain Catalog#adjustIncoming incoming} units arrive, or
 *     change without a given reason, and {@code not restocked} if the entry writes off the units of
 *     a cancelled order and the caller gave no reason, or follows an {@code incoming} entry because
 *     an order has given up waiting units
 * @param createdAt when the stock changed
 */
public record StockEntry(
    long id, long units, @Nullable Long orderId, @Nullable String reason, Instant createdAt) {}
