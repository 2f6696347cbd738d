package io.orderingengine.engine;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.Delivery;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.Grouping;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.UserId;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that application callbacks run with the context class loader of the thread that built the
 * engine or started the event delivery.
 */
class ContextClassLoaderTest {
  private final Thread thread = Thread.currentThread();
  private final ClassLoader before = thread.getContextClassLoader();
  private final ClassLoader application = new URLClassLoader(new URL[0], before);
  private final Set<ClassLoader> observed = ConcurrentHashMap.newKeySet();

  @AfterEach
  void reset() {
    thread.setContextClassLoader(before);
  }

  static Stream<Grouping> groupings() {
    return Stream.of(Grouping.none(), Grouping.of(2, 100));
  }

  /**
   * A test clock records the class loader, because the engine calls the clock on the thread that
   * runs commands.
   */
  @ParameterizedTest
  @MethodSource("groupings")
  void commandRunsWithClassLoaderOfThreadThatBuiltEngine(Grouping grouping) throws Exception {
    Clock clock =
        clockWithCallback(() -> observed.add(Thread.currentThread().getContextClassLoader()));
    thread.setContextClassLoader(application);
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .grouping(grouping)
            .clock(clock)
            .build()) {
      thread.setContextClassLoader(before);
      observed.clear();
      engine
          .orders()
          .checkoutAsync(Checkout.by(UserId.of(1)).item(ProductOptionId.of(1), 1))
          .toCompletableFuture()
          .get(120, SECONDS);
    }
    assertThat(observed).containsExactly(application);
  }

  @Test
  void eventHandlerRunsWithClassLoaderOfCaller() {
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .events(true)
            .build()) {
      ShopFixtures.over(engine).user("Ada", 100);
      thread.setContextClassLoader(application);
      TestMaintenance.deliverEvents(
          engine,
          Delivery.to(event -> observed.add(Thread.currentThread().getContextClassLoader())));
    }
    assertThat(observed).containsExactly(application);
  }

  private static Clock clockWithCallback(Runnable callback) {
    InstantSource time =
        () -> {
          callback.run();
          return Instant.EPOCH;
        };
    return time.withZone(ZoneOffset.UTC);
  }
}
