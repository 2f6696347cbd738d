package io.orderingengine.engine.maintenance;

import static io.orderingengine.contract.support.TestMaintenance.deliverEvents;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.RunningMaintenance;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Delivery;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests slow event handlers. A delivery round waits 500 ms for a handler, and these handlers take
 * longer.
 */
@Tag("everything")
class SlowEventHandlerTest {
  private static final Duration SLOW = Duration.ofMillis(600);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final OrderingStore store = InMemoryStore.create();
  private OrderingEngine engine;

  @BeforeEach
  void register() {
    engine = OrderingEngine.builder().manualMaintenance().store(store).events(true).build();
    for (int i = 0; i < 3; i++) {
      engine.users().register(NewUser.named("Ada")).orElseThrow();
    }
  }

  @AfterEach
  void close() {
    engine.close();
  }

  private int undeliveredCount() {
    return store.queries().chunk(Table.EVENTS, 0, 9).size();
  }

  private List<DelayedEvents> delayed() {
    return engine.events().delayed(PageRequest.oldestFirst(9)).items();
  }

  @Test
  void deliveryDoesNotReturnUntilSlowHandlerHasProcessedAllEvents() {
    Delivery slow = Delivery.to(event -> Thread.sleep(SLOW.toMillis())).threads(2);
    assertThat(deliverEvents(engine, slow)).isEqualTo(3);
    assertThat(undeliveredCount()).isZero();
  }

  /**
   * Events handled before the interrupt are deleted, and the rest are left for a later delivery.
   */
  @Test
  void deliveryEndsWhenThreadIsInterrupted() {
    var handled = new AtomicInteger();
    Thread caller = Thread.currentThread();
    Delivery interrupting =
        Delivery.to(
                event -> {
                  if (handled.incrementAndGet() == 2) {
                    caller.interrupt();
                    new CountDownLatch(1).await();
                  }
                })
            .threads(2);
    TestMaintenance.tryDeliverEvents(engine, interrupting);
    assertThat(Thread.interrupted()).as("interrupted").isTrue();
    assertThat(handled).hasValue(2);
    assertThat(undeliveredCount()).isEqualTo(2);
    assertThat(deliverEvents(engine, Delivery.to(event -> {}))).as("of a free order").isOne();
  }

  @Test
  void eventIsNotRedeliveredWhileHandlerIsRunning() throws Exception {
    var begun = new CountDownLatch(1);
    var end = new CountDownLatch(1);
    var handled = new AtomicInteger();
    Delivery blocked =
        Delivery.to(
            event -> {
              handled.incrementAndGet();
              begun.countDown();
              end.await();
            });
    var delivery = CompletableFuture.supplyAsync(() -> deliverEvents(engine, blocked));
    begun.await();
    Waits.await("three events are delayed").until(() -> delayed().size() >= 3);
    assertThat(engine.events().retry(delayed().get(0))).isTrue();
    assertThat(deliverEvents(engine, blocked)).isZero();
    end.countDown();
    assertThat(delivery).succeedsWithin(TIMEOUT).isEqualTo(3);
    assertThat(handled).hasValue(3);
  }

  @Test
  void maintenanceCanBeClosedFromInsideHandler() {
    var closed = new CompletableFuture<RunningMaintenance>();
    var running = new CompletableFuture<RunningMaintenance>();
    MaintenanceSettings.of(engine.maintenance())
        .eventDelivery(
            Delivery.to(
                event -> {
                  running.join().close();
                  closed.complete(running.join());
                }));

    running.complete(engine.maintenance().start(MaintenanceTask.EVENTS));

    assertThat(closed).succeedsWithin(Duration.ofSeconds(5));
  }
}
