package io.orderingengine.internal;

import io.orderingengine.check.Require;
import io.orderingengine.internal.command.FromRows;
import io.orderingengine.internal.command.PayOrder;
import io.orderingengine.internal.command.PlaceOrder;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.UserOrders;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

final class EngineUserOrders extends OrderAccess implements UserOrders {
  private final UserId userId;

  EngineUserOrders(CommandGateway gateway, UserId userId) {
    super(gateway, userId);
    this.userId = userId;
  }

  @Override
  public CompletionStage<Outcome<Order>> payAsync(OrderId orderId) {
    return gateway.submit(lookup(orderId, PayOrder.KIND, PayOrder::new, null));
  }

  @Override
  public CompletionStage<Outcome<Order>> payAsync(OrderId orderId, String key) {
    return gateway.submit(lookup(orderId, PayOrder.KIND, PayOrder::new, Require.key(key)));
  }

  @Override
  public Optional<Order> findByKey(String key) {
    return find(PlaceOrder.KIND, Require.key(key));
  }

  @Override
  public Page<Order> page(PageRequest request) {
    return gateway.page(
        request,
        (queries, keyset) -> queries.orders(userId.value(), keyset),
        rows -> CommandGateway.position(rows.order()),
        FromRows::order);
  }
}
