package io.orderingengine.internal.maintenance;

import io.orderingengine.event.Delivery;
import io.orderingengine.internal.isolation.Watchdogs;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.support.FailureStreak;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The engine operations that maintenance tasks call. Each method that takes a {@link TaskRun}
 * processes one batch, counts the processed items in the run, and returns whether more work may
 * remain.
 */
public interface MaintenanceWork {
  int ORDER_BATCH_SIZE = 1_000;
  int REFUND_BATCH_SIZE = 1_000;
  int EVENT_BATCH_SIZE = 10_000;
  int KEY_BATCH_SIZE = 10_000;

  /** Expires orders. {@code hasCloser} is true if the task also calls {@link #closePayments}. */
  boolean expireOrders(boolean hasCloser, TaskRun run);

  boolean closePayments(PaymentCloser closer, TaskRun run);

  boolean sendRefunds(RefundHandler handler, TaskRun run);

  boolean deliverEvents(Delivery delivery, TaskRun run);

  boolean purgeKeys(Duration age, TaskRun run);

  boolean compactSales(TaskRun run);

  boolean countsSales();

  /** Returns true if the engine writes events, and false if it does not or if this is unknown. */
  boolean writesEvents();

  /**
   * Starts an event relay, and returns the action that closes it. {@code streaks} creates the
   * failure counter of each loop.
   */
  Runnable startRelay(Delivery delivery, Supplier<FailureStreak> streaks);

  Watchdogs watchdogs();

  /**
   * Runs {@code call}. Throws without running it if the engine is closed or the calling thread is
   * in a transaction.
   */
  <R> R outsideTransaction(Supplier<R> call);
}
