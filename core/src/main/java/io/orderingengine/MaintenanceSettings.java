package io.orderingengine;

import io.orderingengine.event.Delivery;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.support.Require;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Configures {@link Maintenance} after the engine is built. Use this class if a handler needs a
 * reference to the engine, because such a handler cannot be created before the engine is built.
 * Thread-safe.
 *
 * <p>A running task uses a new handler from its next run, but a running event delivery keeps its
 * threads, timeout and attempts. A task that a change enables starts within five seconds, unless
 * the maintenance is {@linkplain OrderingEngineBuilder#manualMaintenance manual}.
 *
 * <pre>{@code
 * MaintenanceSettings.of(engine.maintenance()).eventDelivery(Delivery.to(new Mailer(engine)));
 * }</pre>
 */
public final class MaintenanceSettings {
  volatile @Nullable RefundHandler refundHandler;
  volatile @Nullable RefundHandler fallbackRefundHandler;
  volatile @Nullable PaymentCloser paymentCloser;
  volatile @Nullable Delivery delivery;
  volatile @Nullable Duration keyAge;
  volatile Runnable afterDeliveryIsSet = () -> {};

  MaintenanceSettings() {}

  /**
   * Returns the settings of {@code maintenance}, which must be the result of {@link
   * OrderingEngine#maintenance}.
   */
  public static MaintenanceSettings of(Maintenance maintenance) {
    if (Require.present("maintenance", maintenance) instanceof EngineMaintenance implementation) {
      return implementation.settings();
    }
    throw new InvalidArgumentException(
        "maintenance", maintenance, "must be the result of engine.maintenance()");
  }

  /** Sets the {@linkplain OrderingEngineBuilder#refundHandler refund handler}. */
  public MaintenanceSettings refundHandler(RefundHandler handler) {
    refundHandler = Require.present("handler", handler);

    return this;
  }

  /** Sets the {@linkplain OrderingEngineBuilder#paymentCloser payment closer}. */
  public MaintenanceSettings paymentCloser(PaymentCloser closer) {
    paymentCloser = Require.present("closer", closer);
    return this;
  }

  /**
   * Sets the {@linkplain OrderingEngineBuilder#eventDelivery event delivery}, and switches the
   * shop's events on, unless the builder has set {@link OrderingEngineBuilder#events}.
   */
  public MaintenanceSettings eventDelivery(Delivery delivery) {
    this.delivery = Require.present("delivery", delivery);
    afterDeliveryIsSet.run();
    return this;
  }

  /**
   * Sets the {@linkplain OrderingEngineBuilder#forgetKeysAfter age} at which idempotency keys are
   * deleted.
   */
  public MaintenanceSettings forgetKeysAfter(Duration age) {
    keyAge = Require.positive("forgetKeysAfter", age);
    return this;
  }

  /** Returns the delivery, the refund handler or the payment closer, or null if it is not set. */
  <T> @Nullable T get(Class<T> type) {
    if (type == Delivery.class) {
      return type.cast(delivery);
    }
    return type.cast(type == RefundHandler.class ? refundHandler : paymentCloser);
  }

  /** Returns the handler that maintenance calls, or null if nothing sends refunds. */
  @Nullable RefundHandler effectiveRefundHandler() {
    RefundHandler own = refundHandler;
    RefundHandler fallback = fallbackRefundHandler;
    if (own == null || own.equals(fallback)) {
      return fallback;
    }
    return fallback == null ? own : new ChainedRefundHandler(own, fallback);
  }

  boolean hasHandler() {
    return effectiveRefundHandler() != null || paymentCloser != null || delivery != null;
  }

  /** Returns a copy, because one builder can build several engines. */
  MaintenanceSettings copy() {
    var copy = new MaintenanceSettings();
    copy.refundHandler = refundHandler;
    copy.paymentCloser = paymentCloser;
    copy.delivery = delivery;
    copy.keyAge = keyAge;
    return copy;
  }
}
