package io.orderingengine.internal.history;

import io.orderingengine.internal.order.mapper.OrderVersions;
import io.orderingengine.internal.order.model.PaidBy;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Reads the histories of orders. */
public final class OrderHistories {
  private OrderHistories() {}

  /** Returns an order's history, oldest first. */
  public static List<OrderHistoryEntry> of(OrderRows order, StoreQueries queries) {
    return List.copyOf(HistoryReplay.of(HistoryRows.read(order, queries)).history());
  }

  /** Returns the accounts of the orders that exist, in any order. */
  public static List<OrderAccount> accounts(RowIds ids, StoreQueries queries) {
    return replay(ids, queries).stream()
        .map(order -> new OrderRevenue(order.rows(), order.history()).account())
        .toList();
  }

  /** Returns what has paid an order that exists. */
  public static PaidBy paidBy(OrderId id, StoreQueries queries) {
    OrderRows order = Objects.requireNonNull(queries.order(id.value()));
    return wasPaidByReturn(of(order, queries)) ? PaidBy.RETURNS : PaidBy.CUSTOMER;
  }

  /** Returns whether an invoice became paid only because returned units left nothing due. */
  static boolean wasPaidByReturn(List<OrderHistoryEntry> history) {
    int paid =
        history.stream().map(OrderHistoryEntry::type).toList().indexOf(OrderHistoryType.PAID);
    return paid > 0
        && !history.get(paid).amount().isPositive()
        && history.get(paid - 1).type() == OrderHistoryType.REFUNDED
        && history.get(paid - 1).units() > 0;
  }

  /**
   * Returns the orders that exist, with their histories. The amounts in a history might be inexact
   * for the time before the order was paid. An order that has changed during the read is read again
   * by itself, and so is one whose history needs the remaining rows.
   */
  static List<ReplayedOrder> replay(RowIds ids, StoreQueries queries) {
    List<HistoryRows> all = HistoryRows.readMoney(ids, queries);
    RowIds changed = OrderVersions.changed(all.stream().map(HistoryRows::rows).toList(), queries);
    List<ReplayedOrder> orders = new ArrayList<>();
    for (HistoryRows rows : all) {
      long id = rows.rows().order().id();
      ReplayedOrder order = changed.indexOf(id) < 0 ? HistoryReplay.of(rows) : null;
      if (order == null
          || order.history().get(order.history().size() - 1).type()
              == OrderHistoryType.UNEXPLAINED) {
        order =
            HistoryReplay.of(HistoryRows.read(Objects.requireNonNull(queries.order(id)), queries));
      }
      orders.add(order);
    }
    return orders;
  }
}
