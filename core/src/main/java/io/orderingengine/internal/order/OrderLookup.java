package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.PrefetchedOrder;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import org.jspecify.annotations.Nullable;

/**
 * Looks up an order for a command. With group commit, it guesses the order's parts from the
 * previous lookup. Thread-safe.
 */
final class OrderLookup {
  private final CommandGateway gateway;

  /** Whether the last lookup needed the ledger, so that the next one probably will. */
  private volatile boolean expectsCardOrder;

  OrderLookup(CommandGateway gateway) {
    this.gateway = gateway;
  }

  /**
   * Returns the order, or null if it does not exist.
   *
   * @param rare the parts to read with the order only if that request has several tables anyway
   */
  @Nullable LoadedOrder find(
      long orderId, OrderSelection selection, OrderParts rare, StoreQueries queries) {
    if (!gateway.groupsCommands()) {
      return OrderLoader.load(orderId, selection, queries);
    }
    OrderParts likely =
        expectsCardOrder ? PrefetchedOrder.OF_CARD_ORDER.and(rare) : OrderParts.NONE;
    LoadedOrder order = OrderLoader.load(orderId, selection.expecting(likely), queries);
    expectsCardOrder = order != null && order.has(Table.OUTSIDE_PAYMENTS);
    return order;
  }
}
