package io.orderingengine.spring;

import static java.util.Objects.requireNonNull;

import io.orderingengine.Maintenance;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.RunningMaintenance;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.support.ConfiguredHandlers;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Registers the handler beans with the engine's maintenance, and runs the maintenance while the
 * application context is running. The handlers are not looked up until the context starts, because
 * they may depend on the engine. A handler that the application has set on the builder must be one
 * of the beans, if there are any.
 */
final class MaintenanceLifecycle implements SmartLifecycle {
  private final OrderingEngine engine;
  private final OrderingEngineProperties properties;
  private final ObjectProvider<OrderingEventHandler> events;
  private final ObjectProvider<RefundHandler> refunds;
  private final ObjectProvider<PaymentCloser> closers;
  private final ConfigurableListableBeanFactory beans;
  private boolean isConfigured;
  private volatile @Nullable RunningMaintenance running;

  MaintenanceLifecycle(
      OrderingEngine engine,
      OrderingEngineProperties properties,
      ObjectProvider<OrderingEventHandler> events,
      ObjectProvider<RefundHandler> refunds,
      ObjectProvider<PaymentCloser> closers,
      ConfigurableListableBeanFactory beans) {
    this.engine = engine;
    this.properties = properties;
    this.events = events;
    this.refunds = refunds;
    this.closers = closers;
    this.beans = beans;
    if (engine.maintenance() instanceof ConfiguredHandlers maintenance) {
      maintenance.cancelAutomaticStart(); // for an engine that the application has built
    }
  }

  @Override
  public synchronized void start() {
    Maintenance maintenance = engine.maintenance();
    if (maintenance == null || isRunning()) { // a mocked engine returns null
      return;
    }
    if (!isConfigured) { // a restart keeps the settings
      configure(maintenance);
      isConfigured = true;
    }
    if (properties.jobs()) {
      running = maintenance.start();
    }
  }

  /**
   * Registers the handler beans and settings. Runs even with {@code ordering-engine.jobs=false}, so
   * that the application can run the maintenance itself.
   */
  private void configure(Maintenance maintenance) {
    OrderingEventHandler eventHandler =
        Boolean.FALSE.equals(properties.events())
            ? null
            : uniqueHandler(events, "events are delivered to");
    if (eventHandler != null) {
      MaintenanceSettings.of(maintenance).eventDelivery(delivery(eventHandler, maintenance));
    }
    RefundHandler refundHandler = uniqueHandler(refunds, "refunds are sent by");
    if (refundHandler != null) {
      MaintenanceSettings.of(maintenance).refundHandler(refundHandler(refundHandler, maintenance));
    }
    PaymentCloser closer = closer();
    if (closer != null) {
      MaintenanceSettings.of(maintenance).paymentCloser(paymentCloser(closer, maintenance));
    }
    Duration age = properties.forgetKeysAfter();
    if (age != null) {
      MaintenanceSettings.of(maintenance).forgetKeysAfter(age);
    }
  }

  /** Returns a delivery that keeps the application's threads, timeout and attempts. */
  private Delivery delivery(OrderingEventHandler bean, Maintenance maintenance) {
    var handlers = new HandlerBeans<>(OrderingEventHandler.class, "events", beans);
    var set = (ConfiguredHandlers) maintenance;
    Delivery own = set.current(Delivery.class);
    if (own == null) {
      return Delivery.to(handlers.usePrimary(bean));
    }
    Delivery built = set.fromBuilder(Delivery.class);
    return Delivery.to(handlers.choose(bean, built == null ? null : built.handler(), own.handler()))
        .threads(own.threads())
        .timeout(own.timeout())
        .attempts(own.attempts());
  }

  private RefundHandler refundHandler(RefundHandler bean, Maintenance maintenance) {
    var handlers = new HandlerBeans<>(RefundHandler.class, "refunds", beans);
    var set = (ConfiguredHandlers) maintenance;
    return handlers.choose(
        bean, set.fromBuilder(RefundHandler.class), set.current(RefundHandler.class));
  }

  /**
   * Returns the builder's closer, or else the bean. A closer that was set later never takes
   * precedence, because a provider's integration registers itself, even if another closer wraps it.
   */
  private PaymentCloser paymentCloser(PaymentCloser bean, Maintenance maintenance) {
    var closerBeans = new HandlerBeans<>(PaymentCloser.class, "open payments", beans);
    var set = (ConfiguredHandlers) maintenance;
    PaymentCloser built = set.fromBuilder(PaymentCloser.class);
    PaymentCloser current = set.current(PaymentCloser.class);
    if (current != null && !current.equals(built)) {
      closerBeans.warnIfNotBean(current);
    }
    return closerBeans.choose(bean, built, built);
  }

  /**
   * Returns the single or primary {@link PaymentCloser} bean, or null. Instantiates all lazy closer
   * beans first. A closer may register itself with the engine when it is created, so a late
   * instantiation would replace the chosen closer.
   */
  private @Nullable PaymentCloser closer() {
    return closers.stream().toList().isEmpty()
        ? null
        : uniqueHandler(closers, "open payments are closed by");
  }

  /** Returns the single or primary handler bean, or null if there is none. */
  private <T> @Nullable T uniqueHandler(ObjectProvider<T> handler, String what) {
    try {
      return properties.jobs() ? handler.getIfAvailable() : handler.getIfUnique();
    } catch (NoUniqueBeanDefinitionException several) {
      throw ambiguous(what, several);
    }
  }

  private static IllegalStateException ambiguous(
      String what, NoUniqueBeanDefinitionException several) {
    return new IllegalStateException(
        what
            + " one "
            + ClassUtils.getShortName(requireNonNull(several.getBeanType()))
            + ", but there are several: "
            + several.getBeanNamesFound()
            + "; mark one as @Primary and let it call the others",
        several);
  }

  @Override
  public synchronized void stop() {
    if (running != null) {
      running.close();
      running = null;
    }
  }

  @Override
  public boolean isRunning() {
    return running != null;
  }
}
