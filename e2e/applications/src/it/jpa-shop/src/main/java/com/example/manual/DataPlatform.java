package com.example.manual;

import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

/** Collects the events of paid orders. */
@Component
class DataPlatform implements OrderingEventHandler {
  final List<OrderingEvent> sent = new CopyOnWriteArrayList<>();

  @Override
  public void handle(OrderingEvent event) {
    if (event.type() == EventType.ORDER_PAID) {
      sent.add(event);
    }
  }
}
