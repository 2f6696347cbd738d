package io.orderingengine.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.testing.ShopFixtures;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Runs the event snippets of docs/integrations/events.md and docs/operations/maintenance.md. */
final class EventsPageTest {
  /** A stub for an external system that receives events. */
  private static final class Warehouse {
    private final BlockingQueue<OrderingEvent> events = new LinkedBlockingQueue<>();

    void send(OrderingEvent event) {
      events.add(event);
    }

    void send(OrderingEvent event, Orders orders) {
      OrderId order = event.orderId();
      if (order == null || orders.find(order).isPresent()) {
        send(event);
      }
    }
  }

  @Test
  void maintenanceDeliversEvents() throws InterruptedException {
    var store = InMemoryStore.create();
    var warehouse = new Warehouse();
    // tag::relay[]
    Delivery delivery = Delivery.to(event -> warehouse.send(event));
    OrderingEngine engine = OrderingEngine.builder().store(store).eventDelivery(delivery).build();
    // end::relay[]
    long ada = ShopFixtures.over(engine).user("Ada", 0).id().value();
    assertEquals(ada, warehouse.events.poll(2, TimeUnit.MINUTES).subjectId());
    engine.close();
  }

  @Test
  void handlerCanBeSetAfterEngineIsBuilt() throws InterruptedException {
    var warehouse = new Warehouse();
    try (OrderingEngine engine = OrderingEngine.builder().store(InMemoryStore.create()).build()) {
      // tag::later[]
      Delivery delivery = Delivery.to(event -> warehouse.send(event, engine.orders()));
      MaintenanceSettings.of(engine.maintenance()).eventDelivery(delivery);
      // end::later[]
      long ada = ShopFixtures.over(engine).user("Ada", 0).id().value();
      assertEquals(ada, warehouse.events.poll(2, TimeUnit.MINUTES).subjectId());
    }
  }
}
