package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;

/** An order's rows, and its exact facts. */
public record StoredOrder(OrderRows rows, OrderFacts facts) {
  /** Reads the ledger and the exchanges of an order only if its facts depend on them. */
  public static final OrderSelection SELECTION =
      OrderSelection.of(OrderParts.NONE, StoredOrder::parts);

  /** Returns an order that is being placed, and so has no ledger and no exchanges. */
  public static StoredOrder ofNew(OrderRows rows) {
    return new StoredOrder(rows, OrderDecoder.decode(rows, List.of()));
  }

  /** Returns an order that was loaded with at least the parts of {@link #SELECTION}. */
  public static StoredOrder of(LoadedOrder order) {
    return order.has(Table.OUTSIDE_PAYMENTS)
        ? order.derive(() -> PrefetchedOrder.of(order).stored())
        : ofNew(order.rows());
  }

  /** Completes the orders that a search has found. */
  public static List<StoredOrder> read(List<OrderRows> orders, StoreQueries queries) {
    List<StoredOrder> plain = orders.stream().map(StoredOrder::ofNew).toList();
    return plain.stream().anyMatch(StoredOrder::needsMoreRows)
        ? OrderLoader.complete(orders, SELECTION, queries).stream().map(StoredOrder::of).toList()
        : plain;
  }

  private static OrderParts parts(OrderRows rows) {
    return ofNew(rows).needsMoreRows()
        ? OrderParts.LEDGER.and(OrderPart.EXCHANGES)
        : OrderParts.NONE;
  }

  private boolean needsMoreRows() {
    boolean hasEndedOrPaid = facts.lifecycle().wasPaid() || facts.status() == OrderStatus.CANCELLED;
    return (hasEndedOrPaid && facts.money().shortfall() > 0) || ExchangeEncoding.arePossible(rows);
  }

  public long id() {
    return rows.order().id();
  }
}
