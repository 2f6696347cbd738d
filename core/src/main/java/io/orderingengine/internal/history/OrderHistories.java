package io.orderingengine.internal.history;

import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Reads the histories of orders. */
public final class OrderHistories {
  private OrderHistories() {}

  /** Returns an order's history, or an empty list if the order does not exist. */
  public static List<OrderHistoryEntry> of(long orderId, StoreQueries queries) {
    HistoryRows rows = HistoryRows.read(orderId, queries);
    return rows == null ? List.of() : List.copyOf(HistoryReplay.of(rows));
  }

  /**
   * Passes each order and its history to the consumer. The amounts in a history might be inexact
   * for the time before the order was paid. An order with inconsistent rows is read again, because
   * it might have changed concurrently.
   */
  static void forEach(
      RowIds ids, StoreQueries queries, BiConsumer<HistoryRows, List<OrderHistoryEntry>> each) {
    for (HistoryRows rows : HistoryRows.readMoney(ids, queries)) {
      List<OrderHistoryEntry> history = HistoryReplay.of(rows);
      if (history.get(history.size() - 1).type() == OrderHistoryType.UNEXPLAINED) {
        HistoryRows again =
            Objects.requireNonNull(HistoryRows.read(rows.rows().order().id(), queries));
        each.accept(again, HistoryReplay.of(again));
      } else {
        each.accept(rows, history);
      }
    }
  }
}
