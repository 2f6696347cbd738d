package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.StoreQueries;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** An order's rows, and its exact facts. */
public record StoredOrder(OrderRows rows, OrderFacts facts) {

  /** Returns an order that is being placed, and so has no ledger and no exchanges. */
  public static StoredOrder ofNew(OrderRows rows) {
    return new StoredOrder(rows, OrderDecoder.decode(rows, List.of()));
  }

  /** Reads the ledger and the exchanges of an order only if its facts depend on them. */
  public static StoredOrder read(OrderRows rows, StoreQueries queries) {
    StoredOrder plain = ofNew(rows);
    if (!plain.needsMoreRows()) {
      return plain;
    }
    PrefetchedOrder whole = PrefetchedOrder.of(rows, true, queries);
    OrderVersions.requireUnchanged(List.of(rows), queries);
    return whole.stored();
  }

  /** Reads the required ledgers and exchanges of several orders in one batch. */
  public static List<StoredOrder> read(List<OrderRows> orders, StoreQueries queries) {
    List<StoredOrder> plain = orders.stream().map(StoredOrder::ofNew).toList();
    List<OrderRows> unsure =
        plain.stream().filter(StoredOrder::needsMoreRows).map(StoredOrder::rows).toList();
    List<PrefetchedOrder> whole = PrefetchedOrder.withLedgers(unsure, queries);
    OrderVersions.requireUnchanged(unsure, queries);
    Map<Long, StoredOrder> exact =
        whole.stream()
            .map(PrefetchedOrder::stored)
            .collect(Collectors.toMap(StoredOrder::id, order -> order));
    return plain.stream().map(order -> exact.getOrDefault(order.id(), order)).toList();
  }

  private boolean needsMoreRows() {
    boolean hasEndedOrPaid = facts.lifecycle().wasPaid() || facts.status() == OrderStatus.CANCELLED;
    return (hasEndedOrPaid && facts.money().shortfall() > 0) || ExchangeEncoding.arePossible(rows);
  }

  public long id() {
    return rows.order().id();
  }
}
