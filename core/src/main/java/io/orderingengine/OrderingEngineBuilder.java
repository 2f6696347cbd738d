package io.orderingengine;

import io.orderingengine.event.Delivery;
import io.orderingengine.monitoring.EngineListener;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.support.Require;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Builds an {@link OrderingEngine}. Only the store is required. Not thread-safe. */
public final class OrderingEngineBuilder {
  private @Nullable OrderingStore store;
  private boolean hasClock;
  @Nullable Grouping grouping;
  Clock clock = Clock.systemUTC();
  @Nullable Executor executor;
  Duration commandTimeout = Duration.ofSeconds(10);
  Duration unpaidFor = Duration.ofMinutes(30);
  Duration openPaymentGracePeriod = Duration.ofDays(1);
  @Nullable Boolean events;
  boolean bestSellers;
  boolean sharesRefunds;
  boolean hasManualMaintenance;
  final MaintenanceSettings maintenance = new MaintenanceSettings();
  final List<EngineListener> listeners = new ArrayList<>();

  OrderingEngineBuilder() {}

  /** Sets the store. Closing the engine also closes the store. */
  public OrderingEngineBuilder store(OrderingStore store) {
    this.store = Require.present("store", store);
    return this;
  }

  /** Sets the clock. The default is the system clock. Times are truncated to microseconds. */
  public OrderingEngineBuilder clock(Clock clock) {
    this.clock = Require.present("clock", clock);
    hasClock = true;
    return this;
  }

  /** Returns whether a store has been set. */
  public boolean hasStore() {
    return store != null;
  }

  /** Returns whether a clock has been set. */
  public boolean hasClock() {
    return hasClock;
  }

  /**
   * Sets the executor that completes the stages returned by {@code Async} methods. The default is a
   * virtual thread per task, or the default executor of {@link
   * java.util.concurrent.CompletableFuture} on JVMs without virtual threads. The engine never shuts
   * the executor down. If the executor rejects a task, or does not start it within the {@link
   * #commandTimeout}, the engine runs the task on one of its own threads.
   */
  public OrderingEngineBuilder executor(Executor executor) {
    this.executor = Require.present("executor", executor);
    return this;
  }

  /**
   * Configures group commit: how many commands may share one transaction. The default depends on
   * the store. Commands that join your transaction are never grouped.
   */
  public OrderingEngineBuilder grouping(Grouping grouping) {
    this.grouping = Require.present("grouping", grouping);
    return this;
  }

  /**
   * Sets how long a command may wait for its lookups, in the queue and for row locks. The default
   * is 10 seconds. A command that times out fails and writes nothing. A command that is already
   * running may take longer, depending on the database's timeouts. This timeout also limits how
   * long {@link OrderingEngine#close} waits for running calls.
   *
   * <p>Once more checkouts arrive than can run in time, the engine refuses the excess at once, with
   * a {@link io.orderingengine.exception.ShopOverloadedException}.
   */
  public OrderingEngineBuilder commandTimeout(Duration timeout) {
    commandTimeout = Require.positive("commandTimeout", timeout);
    return this;
  }

  /**
   * Sets how long a placed order may stay unpaid. The default is 30 minutes. An expired order keeps
   * its stock reserved until {@link Maintenance} cancels the order.
   */
  public OrderingEngineBuilder unpaidOrdersExpireAfter(Duration time) {
    unpaidFor = Require.positive("unpaidOrdersExpireAfter", time);
    return this;
  }

  /**
   * Sets what {@link Maintenance} calls to close {@linkplain
   * io.orderingengine.payment.Payments#open open payments}. An order with an open payment expires
   * only after the provider has cancelled that payment.
   */
  public OrderingEngineBuilder paymentCloser(PaymentCloser closer) {
    maintenance.paymentCloser(closer);
    return this;
  }

  /**
   * Sets how long an overdue order is kept while its open payments cannot be closed, because the
   * provider is unreachable or no process has a {@link #paymentCloser}. The time counts from the
   * first check that fails or finds no closer. The default is one day.
   *
   * <p>If a retry is three or more hours late, as after an outage, the order is kept for at least
   * two more hours, or for {@code time} if that is shorter. A period is extended at most three
   * times.
   */
  public OrderingEngineBuilder openPaymentGracePeriod(Duration time) {
    openPaymentGracePeriod = Require.positive("openPaymentGracePeriod", time);
    return this;
  }

  /**
   * Sets whether {@link #build} switches {@linkplain OrderingEngine#events events} on for the whole
   * shop. Every command that begins afterwards writes them, in any process. Otherwise, the engine
   * follows the shop, whose events are off at first. Only {@link Maintenance#switchEventsOff}
   * switches them off again. Events stay in the store until a process with an {@link
   * #eventDelivery} delivers them.
   */
  public OrderingEngineBuilder events(boolean switchesOn) {
    events = switchesOn;
    return this;
  }

  /**
   * Switches {@link #events} on, and sets how {@link Maintenance} delivers them. If the event
   * handler needs a reference to the engine, use {@link MaintenanceSettings} instead.
   */
  public OrderingEngineBuilder eventDelivery(Delivery delivery) {
    maintenance.eventDelivery(delivery);
    return events(true);
  }

  /**
   * Sets the handler that {@link Maintenance} uses to send pending refunds to the payment provider.
   * At most one refund attempt per order runs at a time, across all processes. Without a handler in
   * any process, refunds stay {@linkplain
   * io.orderingengine.payment.Payments#pendingRefunds(io.orderingengine.value.PageRequest) pending}
   * until an operator pays them.
   *
   * <p>If the handler throws an exception, the engine stores the error with the refund, and retries
   * later if {@linkplain RefundHandler that is safe}. By default, it is not safe after a timeout.
   * The delay doubles after each attempt. After at most ten attempts, the refund {@linkplain
   * io.orderingengine.payment.PendingRefund.Status#NEEDS_OPERATOR needs an operator}.
   */
  public OrderingEngineBuilder refundHandler(RefundHandler handler) {
    maintenance.refundHandler(handler);
    return this;
  }

  /**
   * Sets the age at which {@link Maintenance} deletes idempotency keys. By default, keys are kept
   * forever. A retry whose key was deleted runs as a new command, so choose an age longer than any
   * retry delay. Provider payment ids are not deleted.
   */
  public OrderingEngineBuilder forgetKeysAfter(Duration age) {
    maintenance.forgetKeysAfter(age);
    return this;
  }

  /**
   * Sets how refunds are split for orders that were paid partly from the balance and partly through
   * a provider. With {@code true}, each refund is split between the balance and the provider in
   * proportion to the amounts paid. By default, the provider payment is refunded first, and any
   * remainder is credited to the balance. Each order keeps the setting that applied when it was
   * placed.
   *
   * <p>With {@code true}, do not repeat a refund from the provider's dashboard in the engine. The
   * provider has paid all of it, and the engine would add the balance's share. See
   * docs/reference/rules.md#repeating-a-dashboard-refund.
   */
  public OrderingEngineBuilder sharedRefunds(boolean shared) {
    sharesRefunds = shared;
    return this;
  }

  /**
   * Sets whether {@link #build} switches on the counting of sold units for {@link
   * io.orderingengine.catalog.Catalog#bestSellers}. Like {@link #events}, it applies to the whole
   * shop, and is off at first.
   */
  public OrderingEngineBuilder bestSellers(boolean switchesOn) {
    bestSellers = switchesOn;
    return this;
  }

  /**
   * Turns off the automatic start of {@link Maintenance}. Tasks then run only if you call {@link
   * Maintenance#runOnce} or {@link Maintenance#start}, as in a test or from your own scheduler.
   */
  public OrderingEngineBuilder manualMaintenance() {
    hasManualMaintenance = true;
    return this;
  }

  /** Adds a listener, for example to collect metrics. */
  public OrderingEngineBuilder listener(EngineListener listener) {
    listeners.add(Require.present("listener", listener));
    return this;
  }

  /**
   * Creates the engine, and starts its {@link Maintenance}.
   *
   * @throws IllegalStateException if no store was set
   */
  public OrderingEngine build() {
    if (store == null) {
      throw new IllegalStateException(
          "no store is set: call store(InMemoryStore.create()) or store(JdbiStore...)");
    }
    return new ShopEngine(this, store);
  }
}
