package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.Status;

/** Tests the {@code OpenWork} counts in the health details and the metrics. */
final class OpenWorkMonitoringTest {
  private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
  private final OrderingEngine engine =
      OrderingEngine.builder()
          .manualMaintenance()
          .store(InMemoryStore.create())
          .clock(clock)
          .events(true)
          .build();
  private final UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
  private final ProductOptionId mug =
      engine
          .catalog()
          .add(NewProduct.named("Mug", Money.of(10), 99))
          .orElseThrow()
          .onlyOption()
          .id();

  @AfterEach
  void close() {
    engine.close();
  }

  private OrderId place() {
    return engine.orders().place(Checkout.by(ada).item(mug, 1)).orElseThrow().id();
  }

  private OrderId pay(String paymentId) {
    return engine
        .payments()
        .record(place(), PaymentEvent.received(paymentId, Money.of(10)))
        .orElseThrow()
        .id();
  }

  /** Creates 2 stuck refunds, 3 reversed orders, 4 overdue orders and 1 stock shortage. */
  private void createOpenWork() {
    List.of("a", "b").forEach(id -> engine.orders().cancel(pay(id)).orElseThrow());
    for (String id : List.of("c", "d", "e")) {
      engine
          .payments()
          .record(pay(id), PaymentEvent.reversed(id, "dp_" + id, Money.of(10)))
          .orElseThrow();
    }
    IntStream.range(0, 4).forEach(i -> place());
    engine.catalog().setStockOnHand(mug, 0).orElseThrow();
    clock.advance(Duration.ofDays(2));
    assertThat(deliver(Delivery.to(event -> {})).orElseThrow().deliveredEvents()).isPositive();
  }

  private MaintenanceReport deliver(Delivery delivery) {
    MaintenanceSettings.of(engine.maintenance()).eventDelivery(delivery);
    return engine.maintenance().runOnce(MaintenanceTask.EVENTS);
  }

  private Health health(OrderingEngine observed) {
    return new OrderingHealthAutoConfiguration.SpringBoot3()
        .orderingEngineHealthIndicator(new EventBacklog(observed, clock), observed)
        .health();
  }

  private static List<Double> gauges(MeterRegistry registry) {
    return Stream.of("stuckRefunds", "reversedOrders", "overdueOrders", "shortages", "deadLetters")
        .map(kind -> registry.get("ordering.engine.open.work").tag("kind", kind).gauge().value())
        .toList();
  }

  @Test
  void healthStatusStaysUpWhenOpenWorkExists() {
    createOpenWork();
    Health health = health(engine);
    assertThat(health.getStatus()).isEqualTo(Status.UP);
    assertThat(health.getDetails())
        .containsAllEntriesOf(
            Map.of(
                "stuckRefunds",
                2,
                "reversedOrders",
                3,
                "overdueOrders",
                4,
                "shortages",
                1,
                "deadLetters",
                0))
        .containsKeys("eventsWaiting", "oldestWaitsForSeconds", "ordersSetAside");
  }

  @Test
  void healthStatusIsStuckWhenDeadLettersExist() {
    Delivery failing =
        Delivery.to(
            event -> {
              throw new IllegalStateException("closed");
            });
    assertThat(deliver(failing.attempts(1)).deliveredEvents()).isZero();
    Health health = health(engine);
    assertThat(health.getStatus().getCode()).isEqualTo("EVENTS_STUCK");
    assertThat(health.getDetails())
        .containsEntry("deadLetters", 3)
        .containsEntry("ordersSetAside", 3L);
  }

  @Test
  void gaugeValuesAreCachedForOneSecond() {
    var nanos = new AtomicLong();
    var registry = new SimpleMeterRegistry();
    new OpenWorkMetrics(new OpenWorkCounts(engine), nanos::get).bindTo(registry);
    assertThat(gauges(registry)).containsOnly(0.0);
    createOpenWork();
    assertThat(gauges(registry)).containsOnly(0.0);
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(gauges(registry)).containsExactly(2.0, 3.0, 4.0, 1.0, 0.0);
  }

  @Test
  void healthStatusStaysUpWhenOpenWorkCannotBeRead() {
    var wrapped =
        (OrderingEngine)
            Proxy.newProxyInstance(
                OrderingEngine.class.getClassLoader(),
                new Class<?>[] {OrderingEngine.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("reports")) {
                    throw new IllegalStateException("damaged");
                  }
                  return method.invoke(engine, arguments);
                });
    Health health = health(wrapped);
    assertThat(health.getStatus()).isEqualTo(Status.UP);
    assertThat(health.getDetails()).containsKey("ordersSetAside").doesNotContainKey("shortages");

    var registry = new SimpleMeterRegistry();
    new OpenWorkMetrics(new OpenWorkCounts(wrapped), System::nanoTime).bindTo(registry);
    assertThat(gauges(registry)).allMatch(value -> value.isNaN());
  }

  @Test
  void taskThatKeepsFailingShowsUntilItSucceeds() {
    var isBroken = new AtomicBoolean(true);
    OrderingStore store =
        new ForwardingStore(InMemoryStore.create()) {
          @Override
          public StoreQueries queries() {
            if (isBroken.get()) {
              throw new IllegalStateException("damaged");
            }
            return super.queries();
          }
        };
    try (OrderingEngine failing =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      var registry = new SimpleMeterRegistry();
      new OrderingMetricsAutoConfiguration()
          .orderingEngineMaintenanceMetrics(failing)
          .bindTo(registry);
      Gauge expiry =
          registry.get("ordering.engine.maintenance.failures").tag("task", "EXPIRY").gauge();
      for (int run = 0; run < 3; run++) {
        assertThat(expiry.value()).isZero();
        assertThat(failing.maintenance().runOnce().failures()).hasSize(1);
      }
      isBroken.set(false);

      assertThat(expiry.value()).isEqualTo(3);
      assertThat(health(failing).getStatus()).isEqualTo(Status.UP);
      assertThat(health(failing).getDetails())
          .containsEntry(
              "failingTasks",
              List.of(
                  "EXPIRY has failed 3 times in a row: java.lang.IllegalStateException: damaged"));

      failing.maintenance().runOnce().orElseThrow();
      assertThat(expiry.value()).isZero();
      assertThat(health(failing).getDetails()).doesNotContainKey("failingTasks");
    }
  }
}
