package io.orderingengine.internal.maintenance;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.Events;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.RefundHandler;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;

/**
 * The maintenance work of an application's own {@code OrderingEngine}, such as a decorator, that
 * does not override {@code maintenance()}.
 */
@SuppressWarnings("deprecation") // such an engine has only the deprecated calls
public record LegacyMaintenanceWork(
    Supplier<Orders> orders,
    Supplier<Payments> payments,
    Supplier<Events> events,
    Supplier<Catalog> catalog,
    ToIntBiFunction<Duration, Integer> forgetKeys)
    implements MaintenanceWork {
  /** Small, because a stop takes effect only between batches. */
  private static final int FEW_REFUNDS = 5;

  @Override
  public boolean expireOrders(TaskRun run) {
    return run.count(orders.get().expireUnpaid(ORDERS)) == ORDERS;
  }

  /** Closes nothing: {@code expireUnpaid} does not wait for open payments either. */
  @Override
  public boolean closePayments(PaymentCloser closer, TaskRun run) {
    return false;
  }

  @Override
  public boolean sendRefunds(RefundHandler handler, TaskRun run) {
    return run.count(payments.get().sendRefunds(handler, FEW_REFUNDS)) == FEW_REFUNDS;
  }

  @Override
  public boolean deliverEvents(Delivery delivery, TaskRun run) {
    return run.count(events.get().deliver(delivery)) >= EVENTS;
  }

  @Override
  public boolean purgeKeys(Duration age, TaskRun run) {
    return run.count(forgetKeys.applyAsInt(age, KEYS)) == KEYS;
  }

  @Override
  public boolean compactSales(TaskRun run) {
    try {
      var unused = catalog.get().bestSellers(Duration.ofHours(1), 1);
    } catch (IllegalStateException off) {
      // The interface has no other way to find out whether best sellers are on.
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
  public Runnable startRelay(Delivery delivery) {
    return events.get().relay(delivery)::close;
  }

  @Override
  public <R> R outsideTransaction(Supplier<R> call) {
    return call.get();
  }
}
