/**
 * Derives an order's history and its credit notes from stored rows. Start with {@code
 * HistoryReplay}.
 */
@NullMarked
package io.orderingengine.internal.order.history;

import org.jspecify.annotations.NullMarked;
