package io.orderingengine.internal.order;

import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderPart;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.UserOrders;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.support.Require;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

final class EngineUserOrders extends AbstractOrders implements UserOrders {
  private final UserId userId;

  EngineUserOrders(OrderGateway shop, UserId userId) {
    super(shop.forUser(userId));
    this.userId = userId;
  }

  @Override
  public Optional<Order> findByKey(String key) {
    if (!Require.canMatch("key", key)) {
      return Optional.empty();
    }
    UniqueKey<CommandKeyRow> used = Table.COMMAND_KEYS.key(calls.scope(), PlaceOrder.KIND, key);
    return calls.finder().findByKey(used);
  }

  @Override
  public Page<Order> page(OrderQuery query, PageRequest request) {
    UserId named = Require.present("query", query).userId();
    return named == null || named.equals(userId)
        ? super.page(query.ofUser(userId), request)
        : new Page<>(List.of(), Optional.empty());
  }

  /** Hides write-offs, so that a debtor does not learn that the shop has given up. */
  @Override
  boolean isVisible(OrderHistoryEntry entry) {
    return entry.type() != OrderHistoryType.WRITTEN_OFF;
  }

  @Override
  OrderHistoryEntry shown(OrderHistoryEntry entry) {
    boolean namesHold =
        entry.type() == OrderHistoryType.HOLD_PLACED
            || entry.type() == OrderHistoryType.HOLD_RELEASED;
    return new OrderHistoryEntry(
        entry.type(),
        entry.time(),
        entry.amount(),
        entry.balanceChange(),
        entry.providerChange(),
        entry.units(),
        entry.paymentId(),
        namesHold ? null : entry.reference(),
        /* reason= */ null);
  }

  @Override
  public Map<OrderId, OrderId> successors(Collection<OrderId> orderIds) {
    RowIds ids = OrderFinder.idsOf(orderIds);
    Map<OrderId, OrderId> found = new HashMap<>();
    for (LoadedOrder order :
        calls
            .finder()
            .load(ids, OrderSelection.onDemand(OrderParts.of(OrderPart.SUCCESSOR)).unverified())) {
      found.computeIfAbsent(OrderId.of(order.id()), id -> order.successor());
    }
    return Map.copyOf(found);
  }
}
