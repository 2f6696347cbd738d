package io.orderingengine.internal.maintenance;

import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.internal.catalog.BestSellerService;
import io.orderingengine.internal.engine.execution.ShopFeature;
import io.orderingengine.internal.engine.execution.ShopSwitches;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.event.EngineEvents;
import io.orderingengine.internal.isolation.Watchdog;
import io.orderingengine.internal.isolation.Watchdogs;
import io.orderingengine.internal.order.OrderExpiry;
import io.orderingengine.internal.order.RefundJob;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.support.FailureStreak;
import io.orderingengine.support.WorkItem;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The engine operations that maintenance tasks call. Each method that takes a {@link TaskRun}
 * processes one batch, counts the processed items in the run, and returns whether more work may
 * remain.
 *
 * @param checkUnsentRefunds the check for unsent refunds. It runs with the order expiry task,
 *     because every engine has that task.
 */
public record MaintenanceWork(
    CommandGateway gateway,
    OrderExpiry expiry,
    RefundJob refunds,
    Runnable checkUnsentRefunds,
    EngineEvents events,
    ShopSwitches switches,
    IdempotencyKeyPurger keys,
    BestSellerService bestSellers,
    Watchdogs watchdogs) {
  private static final int ORDER_BATCH_SIZE = 1_000;
  private static final int REFUND_BATCH_SIZE = 1_000;
  private static final int EVENT_BATCH_SIZE = 10_000;
  private static final int KEY_BATCH_SIZE = 10_000;

  /** Expires orders. {@code hasCloser} is true if the task also calls {@link #closePayments}. */
  public boolean expireOrders(boolean hasCloser, TaskRun run) {
    watchdogs.all().forEach(Watchdog::check); // logs and interrupts the calls that hang
    switches.storeRequested();
    int expired = run.count(expiry.expire(ORDER_BATCH_SIZE, hasCloser, run.supervisor()));
    checkUnsentRefunds.run();
    return expired == ORDER_BATCH_SIZE;
  }

  public boolean closePayments(PaymentCloser closer, TaskRun run) {
    return expiry.closePayments(closer, run.supervisor());
  }

  public boolean sendRefunds(RefundHandler handler, TaskRun run) {
    return refunds.send(handler, REFUND_BATCH_SIZE, () -> run.count(1), run.supervisor())
        == REFUND_BATCH_SIZE;
  }

  public boolean deliverEvents(Delivery delivery, TaskRun run) {
    var notThrown = new AtomicInteger();
    OrderingEventHandler observed =
        event -> {
          notThrown.incrementAndGet();
          try {
            delivery.handler().handle(event);
          } catch (Throwable failure) {
            notThrown.decrementAndGet();
            run.recordFailure(failure);
            throw failure;
          }
        };
    int delivered = run.count(events.deliverOnce(watched(delivery, observed), run::recordFailure));
    if (notThrown.get() > delivered) {
      run.recordFailure(new TimeoutException("the event handler did not return in time"));
    }
    return delivered >= EVENT_BATCH_SIZE;
  }

  /** Returns a delivery to {@code handler}, whose calls hang if they ignore their timeout. */
  private Delivery watched(Delivery settings, OrderingEventHandler handler) {
    Duration limit = settings.timeout().plusSeconds(1);
    OrderingEventHandler watched =
        event ->
            watchdogs
                .events()
                .call(
                    "event handler",
                    new WorkItem(event.orderId() == null ? "subject" : "order", event.subjectId()),
                    limit,
                    () -> {
                      handler.handle(event);
                      return event;
                    });
    return Delivery.to(watched)
        .threads(settings.threads())
        .timeout(settings.timeout())
        .attempts(settings.attempts());
  }

  public boolean purgeKeys(Duration age, TaskRun run) {
    return run.count(keys.purge(age, KEY_BATCH_SIZE, run.supervisor())) == KEY_BATCH_SIZE;
  }

  public boolean compactSales(TaskRun run) {
    if (!switches.isOn(ShopFeature.BEST_SELLERS)) {
      switches.tryRefresh();
    }
    return switches.isOn(ShopFeature.BEST_SELLERS)
        && bestSellers.compact(run::count, run.supervisor());
  }

  public boolean writesEvents() {
    return switches.isOn(ShopFeature.EVENTS);
  }

  /** Throws if the shop writes no events, because a delivery would then wait in vain. */
  public boolean requireEvents() {
    switches.tryRefresh();
    if (!writesEvents()) {
      throw ShopFeature.EVENTS.isOff();
    }
    return false;
  }

  public void switchOff(ShopFeature feature) {
    var unused =
        outsideTransaction(
            () -> {
              switches.switchOff(feature);
              return feature;
            });
  }

  /**
   * Starts an event relay, and returns the action that closes it. {@code streaks} creates the
   * failure counter of each loop.
   */
  public Runnable startRelay(
      Delivery settings, OrderingEventHandler handler, Supplier<FailureStreak> streaks) {
    return events.startRelay(watched(settings, handler), streaks)::close;
  }

  /**
   * Runs {@code call}. Throws without running it if the engine is closed or the calling thread is
   * in a transaction.
   */
  public <R> R outsideTransaction(Supplier<R> call) {
    return gateway.outsideTransaction("maintenance", call);
  }
}
