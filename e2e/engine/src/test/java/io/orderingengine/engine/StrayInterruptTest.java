package io.orderingengine.engine;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.event.Delivery;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.user.NewUser;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that an interrupt which a store leaves on a background thread does not stop its loop. */
@Tag("everything")
final class StrayInterruptTest {
  private final OrderingStore store = InMemoryStore.create();

  private OrderingEngineBuilder interruptingEachLoopOnce() {
    Set<Thread> interrupted = ConcurrentHashMap.newKeySet();
    interrupted.add(Thread.currentThread());
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(
            new ForwardingStore(store) {
              @Override
              public StoreQueries queries() {
                if (interrupted.add(Thread.currentThread())) {
                  Thread.currentThread().interrupt();
                }
                return super.queries();
              }
            });
  }

  @Test
  void eventsAreDelivered() {
    try (OrderingEngine engine =
        interruptingEachLoopOnce().eventDelivery(Delivery.to(event -> {})).build()) {
      engine.maintenance().start();
      for (String name : List.of("Ada", "Bob")) {
        engine.users().register(NewUser.named(name)).orElseThrow();
        Waits.await("the event is delivered").until(() -> engine.events().waiting().count() == 0);
      }
    }
  }
}
