package io.orderingengine;

import io.orderingengine.event.Delivery;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The maintenance work of an application's own {@link OrderingEngine}, such as a decorator, that
 * does not override {@link OrderingEngine#maintenance}.
 */
@SuppressWarnings("deprecation") // such an engine has only the deprecated calls
record LegacyMaintenanceWork(OrderingEngine engine) implements MaintenanceWork {
  /** Small, because a stop takes effect only between batches. */
  private static final int FEW_REFUNDS = 5;

  @Override
  public boolean expireOrders(TaskRun run) {
    return run.count(engine.orders().expireUnpaid(ORDERS)) == ORDERS;
  }

  /** Closes nothing: {@code expireUnpaid} does not wait for open payments either. */
  @Override
  public boolean closePayments(PaymentCloser closer, TaskRun run) {
    return false;
  }

  @Override
  public boolean sendRefunds(RefundHandler handler, TaskRun run) {
    return run.count(engine.payments().sendRefunds(handler, FEW_REFUNDS)) == FEW_REFUNDS;
  }

  @Override
  public boolean deliverEvents(Delivery delivery, TaskRun run) {
    return run.count(engine.events().deliver(delivery)) >= EVENTS;
  }

  @Override
  public boolean purgeKeys(Duration age, TaskRun run) {
    return run.count(engine.forgetKeys(age, KEYS)) == KEYS;
  }

  @Override
  public boolean compactSales(TaskRun run) {
    try {
      var unused = engine.catalog().bestSellers(Duration.ofHours(1), 1);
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
    return engine.events().relay(delivery)::close;
  }

  @Override
  public MaintenanceReport outsideTransaction(Supplier<MaintenanceReport> call) {
    return call.get();
  }
}
