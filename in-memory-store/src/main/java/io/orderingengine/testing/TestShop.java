package io.orderingengine.testing;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.memory.InMemoryStore;
import java.time.Instant;
import java.util.function.UnaryOperator;

/**
 * An in-memory engine for one test, with fixtures, a settable clock and fault injection. Events and
 * best-seller counting are enabled. With JUnit, {@link OrderingEngineExtension} opens and closes
 * the shop; otherwise, use try-with-resources. Thread-safe.
 */
public final class TestShop extends ShopFixtures implements AutoCloseable {
  /** The initial time of the clock: noon UTC, when the date is the same in most time zones. */
  public static final Instant START = Instant.parse("2025-01-01T12:00:00Z");

  private final SettableClock clock;
  private final TestStore store;

  private TestShop(OrderingEngine engine, SettableClock clock, TestStore store) {
    super(engine);
    this.clock = clock;
    this.store = store;
  }

  /** Opens an empty shop. */
  public static TestShop open() {
    return open(engine -> engine);
  }

  /**
   * Opens an empty shop with custom engine settings.
   *
   * @param settings configures the engine's builder, such as {@code engine ->
   *     engine.sharedRefunds(true)}
   * @throws IllegalArgumentException if the settings have a store or a clock, because the shop has
   *     its own
   */
  public static TestShop open(UnaryOperator<OrderingEngineBuilder> settings) {
    var clock = SettableClock.at(START);
    var store = new TestStore();
    OrderingEngineBuilder builder =
        settings.apply(OrderingEngine.builder().manualMaintenance().events(true).bestSellers(true));
    requireNoStoreOrClock(builder);
    OrderingEngine engine =
        builder.store(new ScheduledFaultsStore(InMemoryStore.create(), store)).clock(clock).build();
    return new TestShop(engine, clock, store);
  }

  private static void requireNoStoreOrClock(OrderingEngineBuilder builder) {
    if (builder.hasStore()) {
      throw new IllegalArgumentException(
          "TestShop has its own store in memory; for another store, build an engine, and call"
              + " ShopFixtures.over(engine)");
    }
    if (builder.hasClock()) {
      throw new IllegalArgumentException("TestShop has its own clock; call shop.clock().set(time)");
    }
  }

  /** Returns the engine's clock, whose time changes only when the test sets or advances it. */
  public SettableClock clock() {
    return clock;
  }

  /** Returns the controls that make the engine's store fail or stall. */
  public TestStore store() {
    return store;
  }

  /**
   * Runs the engine's {@linkplain io.orderingengine.Maintenance#runOnce maintenance} once, using
   * the current time of the {@link #clock}. Background maintenance does not run unless the test
   * starts it.
   *
   * @throws IllegalStateException if a task or a handler failed, with that failure as its cause
   */
  public MaintenanceReport runMaintenance() {
    return engine().maintenance().runOnce().orElseThrow();
  }

  /** Clears all injected faults and closes the engine. */
  @Override
  public void close() {
    store.recover();
    engine().close();
  }
}
