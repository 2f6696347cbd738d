package io.orderingengine.spring.console.internal.order;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.internal.fallback.TolerantReads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the orders that wait for stock, in one pass over pages that are sorted oldest first. Once
 * an order waits for an option, so do all newer ones. The engine is not asked about those, because
 * it reads all newer orders for each answer. Not thread-safe.
 */
public final class StockQueue {
  private final TolerantReads reads;
  private final Set<ProductOptionId> exhausted = new HashSet<>();

  public StockQueue(OrderingEngine engine) {
    reads = new TolerantReads(engine);
  }

  /** Returns the waiting orders of the next page. All of its orders must await shipment. */
  public Set<OrderId> waitingAmong(List<Order> page) {
    Set<OrderId> waiting = new HashSet<>();
    List<Order> unknown = new ArrayList<>();
    for (Order order : page) {
      if (order.items().stream()
          .anyMatch(item -> item.toShip() > 0 && exhausted.contains(item.optionId()))) {
        waiting.add(order.id());
      } else {
        unknown.add(order);
      }
    }
    waiting.addAll(reads.waitingForStock(unknown));
    // Only an order's sole item is known to wait, and to be as old as the order.
    unknown.stream()
        .filter(order -> waiting.contains(order.id()) && order.items().size() == 1)
        .forEach(order -> exhausted.add(order.items().get(0).optionId()));
    return waiting;
  }
}
