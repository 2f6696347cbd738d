package io.orderingengine.internal.order.history;

import io.orderingengine.order.OrderHistoryEntry;
import java.util.List;

/**
 * An order's rows and the history that they give.
 *
 * @param sourceIds the id of each entry's row, such as a refund, or 0
 */
record ReplayedOrder(HistoryRows rows, List<OrderHistoryEntry> history, List<Long> sourceIds) {}
