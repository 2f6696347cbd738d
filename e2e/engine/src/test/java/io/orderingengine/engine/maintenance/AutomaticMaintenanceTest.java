package io.orderingengine.engine.maintenance;

import static io.orderingengine.MaintenanceTask.EVENTS;
import static io.orderingengine.MaintenanceTask.EXPIRY;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.event.Delivery;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the maintenance of an engine whose application never starts it. Runs in real time. */
@Tag("everything")
@Isolated("it lists the JVM's threads")
final class AutomaticMaintenanceTest {
  private final List<OrderingEngine> engines = new ArrayList<>();

  @AfterEach
  void close() {
    engines.forEach(OrderingEngine::close);
  }

  /** A shop whose only mug is held by an overdue order. */
  private static final class Abandoned {
    final SettableClock clock = SettableClock.at(TestShop.START);
    final OrderingEngine engine;
    final ProductOption mug;
    final OrderId order;

    Abandoned(OrderingEngineBuilder builder) {
      engine = builder.clock(clock).build();
      ShopFixtures shop = ShopFixtures.over(engine);
      mug = shop.product("Mug", 1_000, 1);
      Checkout cart = Checkout.by(shop.user("Ada", 0).id()).item(mug.id(), 1);
      order = engine.orders().place(cart).orElseThrow().id();
    }

    Abandoned overdue() {
      clock.advance(Duration.ofHours(1));
      return this;
    }

    boolean isRestocked() {
      return ShopFixtures.over(engine).stock(mug) == 1;
    }
  }

  private Abandoned shop(OrderingEngineBuilder builder) {
    var shop = new Abandoned(builder);
    engines.add(shop.engine);
    return shop;
  }

  private static OrderingEngineBuilder inMemory() {
    return OrderingEngine.builder().store(InMemoryStore.create());
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().dontCatchUncaughtExceptions().atMost(30, SECONDS).until(condition);
  }

  @Test
  void abandonedOrderExpiresUnlessSomebodyElseIsResponsible() {
    OrderingStore replica =
        new ForwardingStore(InMemoryStore.create()) {
          @Override
          public boolean isReadOnly() {
            return true;
          }
        };
    Abandoned manual = shop(inMemory().manualMaintenance()).overdue();
    Abandoned readOnly = shop(OrderingEngine.builder().store(replica)).overdue();
    Abandoned scheduled = shop(inMemory());
    scheduled.engine.maintenance().runOnce(EXPIRY).orElseThrow();
    scheduled.overdue();
    Abandoned stopped = shop(inMemory());
    stopped.engine.maintenance().start().close();
    stopped.overdue();
    Abandoned plain = shop(inMemory()).overdue();
    Abandoned partlyStarted = shop(inMemory().eventDelivery(Delivery.to(event -> {}))).overdue();
    partlyStarted.engine.maintenance().start(EVENTS);

    await(() -> plain.isRestocked() && partlyStarted.isRestocked());

    assertThat(List.of(manual, readOnly, scheduled, stopped)).noneMatch(Abandoned::isRestocked);
  }

  @Test
  void handlersThatAreSetAfterTheStartAreCalled() throws InterruptedException {
    Abandoned shop = shop(inMemory().events(true).refundHandler(request -> "never")).overdue();
    await(shop::isRestocked);
    OrderingEngine engine = shop.engine;
    Checkout cart =
        Checkout.by(ShopFixtures.over(engine).user("Bo", 0).id()).item(shop.mug.id(), 1);
    OrderId next = engine.orders().place(cart).orElseThrow().id();
    engine.payments().open(next, "pi_open").orElseThrow();
    shop.overdue();
    var closed = new CountDownLatch(1);
    var delivered = new CountDownLatch(1);
    var refunded = new CountDownLatch(1);

    MaintenanceSettings.of(engine.maintenance())
        .eventDelivery(Delivery.to(event -> delivered.countDown()))
        .paymentCloser(
            request -> {
              closed.countDown();
              throw new IllegalStateException("the provider is down");
            })
        .refundHandler(
            request -> {
              refunded.countDown();
              return "re_1";
            });
    engine.payments().record(shop.order, PaymentEvent.received("late", Money.of(5))).orElseThrow();
    // The retry wakes the task, and is rejected if the refund is already being sent.
    engine
        .payments()
        .pendingRefunds(shop.order)
        .forEach(
            refund -> {
              var unused = engine.payments().retryRefund(refund.id());
            });

    assertThat(closed.await(30, SECONDS)).isTrue();
    assertThat(delivered.await(30, SECONDS)).isTrue();
    assertThat(refunded.await(30, SECONDS)).isTrue();
  }

  @Test
  void inMemoryEngineIsMaintainedOnlyWhileItsDataIsReachable() {
    Set<Thread> earlier = threads();
    List<Orders> kept = new ArrayList<>();
    OrderId order = abandon(kept);
    await(
        () -> {
          System.gc();
          return kept.get(0).find(order).orElseThrow().toPay().equals(Money.ZERO);
        });
    assertThat(threads()).anyMatch(thread -> !earlier.contains(thread));

    kept.clear();

    await(
        () -> {
          System.gc();
          return earlier.containsAll(threads());
        });
  }

  private static OrderId abandon(List<Orders> kept) {
    Abandoned shop = new Abandoned(inMemory()).overdue();
    kept.add(shop.engine.orders());
    return shop.order;
  }

  private static Set<Thread> threads() {
    Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
    threads.removeIf(thread -> !thread.getName().startsWith("ordering-engine"));
    return threads;
  }
}
