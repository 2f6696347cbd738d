package io.orderingengine.internal.order.history;

import io.orderingengine.order.OrderHistoryEntry;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * An order's rows and the history that they give.
 *
 * @param sourceIds the id of each entry's row, such as a refund, or 0
 */
record ReplayedOrder(HistoryRows rows, List<OrderHistoryEntry> history, List<Long> sourceIds) {
  ReplayedOrder only(Predicate<OrderHistoryEntry> isKept) {
    List<Integer> kept =
        IntStream.range(0, history.size())
            .filter(i -> isKept.test(history.get(i)))
            .boxed()
            .toList();
    return new ReplayedOrder(
        rows, kept.stream().map(history::get).toList(), kept.stream().map(sourceIds::get).toList());
  }
}
