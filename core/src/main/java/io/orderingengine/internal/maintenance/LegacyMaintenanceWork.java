package io.orderingengine.internal.maintenance;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.Events;
import io.orderingengine.internal.EngineOrders;
import io.orderingengine.internal.isolation.Watchdogs;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.support.FailureStreak;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;

/**
 * Implements maintenance for a custom {@code OrderingEngine} that does not override {@code
 * maintenance()}, such as a decorator. Uses the engine's public methods wherever they suffice.
 */
@SuppressWarnings("deprecation") // a custom engine offers only the deprecated maintenance methods
public record LegacyMaintenanceWork(
    Supplier<Orders> orders,
    Supplier<Payments> payments,
    Supplier<Events> events,
    Supplier<Catalog> catalog,
    ToIntBiFunction<Duration, Integer> forgetKeys)
    implements MaintenanceWork {
  /**
   * The number of refunds per batch. Small, because a stop request takes effect only between
   * batches.
   */
  private static final int SMALL_REFUND_BATCH_SIZE = 5;

  @Override
  public boolean expireOrders(boolean hasCloser, TaskRun run) {
    return run.count(orders.get().expireUnpaid(ORDER_BATCH_SIZE)) == ORDER_BATCH_SIZE;
  }

  /** Does nothing if the orders are wrapped too, because no public method leases a payment. */
  @Override
  public boolean closePayments(PaymentCloser closer, TaskRun run) {
    return orders.get() instanceof EngineOrders own
        && own.expiry().closePayments(closer, run.supervisor());
  }

  @Override
  public boolean sendRefunds(RefundHandler handler, TaskRun run) {
    return run.count(payments.get().sendRefunds(handler, SMALL_REFUND_BATCH_SIZE))
        == SMALL_REFUND_BATCH_SIZE;
  }

  @Override
  public boolean deliverEvents(Delivery delivery, TaskRun run) {
    return run.count(events.get().deliver(delivery)) >= EVENT_BATCH_SIZE;
  }

  @Override
  public boolean purgeKeys(Duration age, TaskRun run) {
    return run.count(forgetKeys.applyAsInt(age, KEY_BATCH_SIZE)) == KEY_BATCH_SIZE;
  }

  @Override
  public boolean compactSales(TaskRun run) {
    try {
      var unused = catalog.get().bestSellers(Duration.ofHours(1), 1);
    } catch (IllegalStateException off) {
      // The best sellers feature is disabled. The engine reveals this only through the exception.
    }
    return false;
  }

  @Override
  public boolean countsSales() {
    return true;
  }

  @Override
  public boolean writesEvents() {
    return false;
  }

  @Override
  public Runnable startRelay(Delivery delivery, Supplier<FailureStreak> streaks) {
    return events.get().relay(delivery)::close;
  }

  /** Returns idle watchdogs, because the wrapped engine makes the calls. */
  @Override
  public Watchdogs watchdogs() {
    return new Watchdogs(InstantSource.system());
  }

  @Override
  public <R> R outsideTransaction(Supplier<R> call) {
    return call.get();
  }
}
