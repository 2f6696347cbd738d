package io.orderingengine.examples.shop.demo;

import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.order.OrderId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/**
 * Simulates a downstream system that receives an event for every order. It deduplicates by order
 * id, because an event can be delivered twice.
 */
@Component
final class DataPlatformEventHandler implements OrderingEventHandler {
  private final Set<OrderId> orders = ConcurrentHashMap.newKeySet();

  @Override
  public void handle(OrderingEvent event) {
    if (event.orderId() != null) {
      orders.add(event.orderId());
    }
  }

  long orders() {
    return orders.size();
  }
}
