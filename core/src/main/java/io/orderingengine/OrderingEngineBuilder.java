package io.orderingengine;

import io.orderingengine.check.Require;
import io.orderingengine.event.Delivery;
import io.orderingengine.monitoring.EngineListener;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Configures an {@link OrderingEngine}. Only the store is required. All engines on the same tables
 * should agree on {@link #events} and {@link #bestSellers}. Not thread-safe.
 */
public final class OrderingEngineBuilder {
  private @Nullable OrderingStore store;
  @Nullable Grouping grouping;
  Clock clock = Clock.systemUTC();
  @Nullable Executor executor;
  Duration commandTimeout = Duration.ofSeconds(10);
  Duration unpaidFor = Duration.ofMinutes(30);
  boolean events;
  boolean bestSellers;
  @Nullable Boolean repayments;
  boolean sharesRefunds;
  final MaintenanceSettings maintenance = new MaintenanceSettings();
  final List<EngineListener> listeners = new ArrayList<>();

  OrderingEngineBuilder() {}

  /** Sets the store, which the engine closes when it is closed itself. */
  public OrderingEngineBuilder store(OrderingStore store) {
    this.store = Require.present("store", store);
    return this;
  }

  /** Sets the clock, by default the system clock. Times are truncated to microseconds. */
  public OrderingEngineBuilder clock(Clock clock) {
    this.clock = Require.present("clock", clock);
    return this;
  }

  /**
   * Sets the executor on which the stages of {@code Async} methods complete. The default is a
   * virtual thread per task, or the default executor of {@link
   * java.util.concurrent.CompletableFuture} on JVMs without virtual threads. The engine never shuts
   * the executor down. If the executor rejects a task, or does not start it within the {@link
   * #commandTimeout}, a thread of the engine runs it.
   */
  public OrderingEngineBuilder executor(Executor executor) {
    this.executor = Require.present("executor", executor);
    return this;
  }

  /**
   * Sets how many commands may share a transaction. The default depends on the store. Commands that
   * join a transaction of the application are never grouped.
   */
  public OrderingEngineBuilder grouping(Grouping grouping) {
    this.grouping = Require.present("grouping", grouping);
    return this;
  }

  /**
   * Sets how long a command may wait in the queue and for locked rows, by default 10 seconds. After
   * that it fails, and nothing is written. A command that is already running may take longer,
   * depending on the timeouts of the database. {@link OrderingEngine#close} waits for running calls
   * for the same time.
   */
  public OrderingEngineBuilder commandTimeout(Duration timeout) {
    commandTimeout = Require.positive("commandTimeout", timeout);
    return this;
  }

  /**
   * Sets how long a placed order may stay unpaid, by default 30 minutes. An expired order keeps its
   * stock until the {@link Maintenance} cancels it.
   */
  public OrderingEngineBuilder unpaidOrdersExpireAfter(Duration time) {
    unpaidFor = Require.positive("unpaidOrdersExpireAfter", time);
    return this;
  }

  /**
   * Sets whether changes write events for {@link OrderingEngine#events}. Off by default. Events
   * stay in the store until a process with an {@link #eventDelivery} delivers them.
   */
  public OrderingEngineBuilder events(boolean written) {
    events = written;
    return this;
  }

  /**
   * Turns {@link #events} on, and sets how the {@link Maintenance} delivers them. For a handler
   * that needs the engine, use {@link MaintenanceSettings}.
   */
  public OrderingEngineBuilder eventDelivery(Delivery delivery) {
    maintenance.eventDelivery(delivery);
    return events(true);
  }

  /**
   * Sets the handler through which the {@link Maintenance} sends pending refunds. An order has at
   * most one attempt in flight, across all processes. If the handler throws, the error is stored
   * with the refund, and a later run tries again. The pause doubles each time, and after ten
   * attempts the refund {@linkplain io.orderingengine.payment.PendingRefund.Status#NEEDS_OPERATOR
   * needs an operator}.
   */
  public OrderingEngineBuilder refundHandler(RefundHandler handler) {
    maintenance.refundHandler(handler);
    return this;
  }

  /**
   * Sets the age at which the {@link Maintenance} deletes idempotency keys. By default it deletes
   * none. A retry whose key was deleted runs as a new command, so choose an age after which no
   * retry arrives. Payment references are kept.
   */
  public OrderingEngineBuilder forgetKeysAfter(Duration age) {
    maintenance.forgetKeysAfter(age);
    return this;
  }

  /**
   * Overrides whether provider refunds are tracked. By default the engine follows the shop, where
   * the first event in {@link OrderingEngine#payments} turns tracking on.
   *
   * <p>{@code true} turns tracking on for the whole shop when the engine is built. A shop needs
   * that once if it has recorded provider payments without tracking; its earlier refunds then count
   * as sent. With {@code false}, this engine counts each refund as sent by the application at once.
   */
  public OrderingEngineBuilder repayments(boolean repayments) {
    this.repayments = repayments;
    return this;
  }

  /**
   * Sets whether refunds of new orders that were paid both from the balance and outside the engine
   * go back to both in proportion. By default they go back outside first, until all that came from
   * there is returned. Each order keeps the setting with which it was placed.
   */
  public OrderingEngineBuilder sharedRefunds(boolean shared) {
    sharesRefunds = shared;
    return this;
  }

  /**
   * Sets whether the engine counts sold units for {@link
   * io.orderingengine.catalog.Catalog#bestSellers}. Off by default. The {@link Maintenance}
   * compacts the counts.
   */
  public OrderingEngineBuilder bestSellers(boolean counted) {
    bestSellers = counted;
    return this;
  }

  /** Adds a listener, for metrics. */
  public OrderingEngineBuilder listener(EngineListener listener) {
    listeners.add(Require.present("listener", listener));
    return this;
  }

  /**
   * Creates the engine.
   *
   * @throws IllegalStateException if there is no store
   */
  public OrderingEngine build() {
    if (store == null) {
      throw new IllegalStateException(
          "no store is set: call store(InMemoryStore.create()) or store(JdbiStore...)");
    }
    return new ShopEngine(this, store);
  }
}
