package io.orderingengine.internal.maintenance;

import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.internal.EngineEvents;
import io.orderingengine.internal.EnginePayments;
import io.orderingengine.internal.gateway.CommandGateway;
import io.orderingengine.internal.job.BestSellerService;
import io.orderingengine.internal.job.IdempotencyKeyPurger;
import io.orderingengine.internal.job.OrderExpiry;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.support.FailureStreak;
import io.orderingengine.support.Truncate;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The maintenance operations of the standard engine, {@code ShopEngine}.
 *
 * @param checkUnsentRefunds the check for unsent refunds. It runs with the order expiry task,
 *     because every engine has that task.
 * @param events returns the engine's events, or throws if events are disabled
 */
public record ShopMaintenanceWork(
    CommandGateway gateway,
    OrderExpiry expiry,
    EnginePayments payments,
    Runnable checkUnsentRefunds,
    Supplier<EngineEvents> events,
    boolean writesEvents,
    IdempotencyKeyPurger keys,
    @Nullable BestSellerService bestSellers)
    implements MaintenanceWork {
  @Override
  public boolean expireOrders(boolean hasCloser, TaskRun run) {
    Set<Long> broken = new LinkedHashSet<>();
    int expired = run.count(expiry.expire(ORDER_BATCH_SIZE, hasCloser, broken));
    if (!broken.isEmpty()) {
      run.recordFailure(
          new IllegalStateException(
              "these unpaid orders cannot expire: " + Truncate.value(broken)));
    }
    checkUnsentRefunds.run();
    return expired == ORDER_BATCH_SIZE;
  }

  @Override
  public boolean closePayments(PaymentCloser closer, TaskRun run) {
    return expiry.closePayments(closer, run::isStopped, run::recordFailure);
  }

  @Override
  public boolean sendRefunds(RefundHandler handler, TaskRun run) {
    return payments.send(
            handler, REFUND_BATCH_SIZE, run::isStopped, () -> run.count(1), run::recordFailure)
        == REFUND_BATCH_SIZE;
  }

  @Override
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
    Delivery copy =
        Delivery.to(observed)
            .threads(delivery.threads())
            .timeout(delivery.timeout())
            .attempts(delivery.attempts());
    int delivered = run.count(events.get().deliverOnce(copy));
    if (notThrown.get() > delivered) {
      run.recordFailure(new TimeoutException("the event handler did not return in time"));
    }
    return delivered >= EVENT_BATCH_SIZE;
  }

  @Override
  public boolean purgeKeys(Duration age, TaskRun run) {
    return run.count(keys.purge(age, KEY_BATCH_SIZE)) == KEY_BATCH_SIZE;
  }

  @Override
  public boolean compactSales(TaskRun run) {
    return Objects.requireNonNull(bestSellers).compact(run::count);
  }

  @Override
  public boolean countsSales() {
    return bestSellers != null;
  }

  @Override
  public Runnable startRelay(Delivery delivery, Supplier<FailureStreak> streaks) {
    return events.get().startRelay(delivery, streaks)::close;
  }

  @Override
  public <R> R outsideTransaction(Supplier<R> call) {
    return gateway.outsideTransaction("maintenance", call);
  }
}
