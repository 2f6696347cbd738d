package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.testing.ShopFixtures;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests the event of a change of metadata. */
class MetadataEventsTest {
  /** Changes an order's address twice, and returns the events that follow its checkout. */
  private static List<OrderingEvent> changeTwice(OrderingEngine engine) {
    ShopFixtures shop = ShopFixtures.over(engine);
    Orders orders = engine.orders();
    Checkout cart =
        Checkout.by(shop.user("Ada", 900).id()).item(shop.product("Mug", 900, 1).id(), 1);
    Order order = orders.checkout(cart.metadata("address", "1")).orElseThrow();

    orders.changeMetadata(order.id(), Map.of("address", "2")).orElseThrow();
    orders.changeMetadata(order.id(), Map.of("address", "2")).orElseThrow();
    orders.dryRun().changeMetadata(order.id(), Map.of("address", "9")).orElseThrow();
    Order last =
        orders
            .forUser(order.userId())
            .changeMetadata(order.id(), Map.of("address", "3"))
            .orElseThrow();
    assertThat(last.version()).isEqualTo(3);

    List<OrderingEvent> events = new CopyOnWriteArrayList<>();
    TestMaintenance.deliverEvents(engine, Delivery.to(events::add));
    assertThat(engine.audit().isClean()).isTrue();
    return events.stream().filter(event -> event.version() > order.version()).toList();
  }

  @Test
  void eachChangeHasOneEvent() {
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .events(true)
            .build()) {
      assertThat(changeTwice(engine))
          .extracting(OrderingEvent::type, OrderingEvent::version, OrderingEvent::amount)
          .containsExactly(
              tuple(EventType.ORDER_METADATA_CHANGED, 2L, null),
              tuple(EventType.ORDER_METADATA_CHANGED, 3L, null));
    }
  }
}
