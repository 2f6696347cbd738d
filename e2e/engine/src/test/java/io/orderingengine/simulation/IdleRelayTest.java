package io.orderingengine.simulation;

import static io.orderingengine.simulation.RushShop.now;
import static io.orderingengine.simulation.RushShop.pause;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.event.Delivery;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.user.NewUser;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests what the delivery of events costs while nothing happens, and how soon it reacts. */
@Tag("everything")
@ExtendWith(InVirtualTime.class)
class IdleRelayTest {
  private final List<Double> deliveries = new ArrayList<>();
  private int requests;

  @Test
  void idleRelayQueriesRarelyAndDeliversPromptly() {
    OrderingStore store = InMemoryStore.create();
    InstantSource time = () -> Instant.EPOCH.plusNanos(DeterministicScheduler.nanoTime());
    Clock clock = time.withZone(ZoneOffset.UTC);
    Delivery failing =
        Delivery.to(
            event -> {
              deliveries.add(now());
              throw new IllegalStateException("the warehouse is down");
            });
    OrderingEngine other =
        OrderingEngine.builder().manualMaintenance().store(store).clock(clock).events(true).build();
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(counting(store))
            .clock(clock)
            .eventDelivery(failing.attempts(5))
            .build()) {
      engine.maintenance().start(MaintenanceTask.EVENTS);
      assertIdleMinuteIsCheap();

      deliveries.add(now());
      other.users().register(NewUser.named("Ada")).orElseThrow();
      pause(30);
      double[] backoff = {0, 1, 2, 4, 8};
      for (int i = 0; i < backoff.length; i++) {
        assertThat(deliveries.get(i + 1) - deliveries.get(i) - backoff[i]).isBetween(0.0, 0.26);
      }
      assertIdleMinuteIsCheap(); // with a dead letter

      assertThat(engine.events().retryAll()).isOne();
      pause(0.26);
      assertThat(deliveries).hasSize(7);
    }
  }

  private void assertIdleMinuteIsCheap() {
    requests = 0;
    pause(60);
    assertThat(requests).isBetween(200, 275);
  }

  private OrderingStore counting(OrderingStore store) {
    return new ForwardingStore(store) {
      @Override
      public StoreQueries queries() {
        requests++;
        return super.queries();
      }

      @Override
      public Rows read(RowKeys keys) {
        requests++;
        return super.read(keys);
      }
    };
  }
}
