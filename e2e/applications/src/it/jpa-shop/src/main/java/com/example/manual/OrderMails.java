package com.example.manual;

import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.springframework.stereotype.Component;

/** A second handler bean, which collects all events. */
@Component
class OrderMails implements OrderingEventHandler {
  final Queue<OrderingEvent> sent = new ConcurrentLinkedQueue<>();

  @Override
  public void handle(OrderingEvent event) {
    sent.add(event);
  }
}
