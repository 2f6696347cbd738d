package io.orderingengine;

import java.util.List;

/**
 * Runs an engine's background tasks: order expiry, provider refunds, event delivery, deletion of
 * old idempotency keys, and best-seller compaction. Any number of processes can run maintenance
 * concurrently. Thread-safe.
 *
 * <pre>{@code
 * OrderingEngine engine =
 *     OrderingEngine.builder()
 *         .store(store)
 *         .refundHandler(cardRefunds)
 *         .eventDelivery(Delivery.to(warehouse::send))
 *         .build();
 * }</pre>
 *
 * <p>The engine starts its tasks five seconds after it was built, unless its maintenance is
 * {@linkplain OrderingEngineBuilder#manualMaintenance manual}. It does not start a task that {@link
 * #runOnce} has run within the last minute.
 *
 * <p>On a replica or a frozen database, or with a database user who may only read, the engine
 * starts no task. The tasks start about a minute after the database accepts writes.
 *
 * <p>Without arguments, {@link #start} and {@link #runOnce} run every {@link MaintenanceTask} that
 * the engine's settings enable. If a task fails, even with an {@link Error}, the failure is logged
 * and the other tasks continue.
 *
 * <p>A task skips an item that is locked or damaged. Later runs handle the other items first. They
 * then retry the failed items, starting with the item that has waited longest, and stop when 100
 * have failed again. A run also ends after a minute of waiting for such items. If the database is
 * unreachable, full or read-only, no item is at fault, so the run ends at once.
 *
 * <p>A call into the application that hangs is logged with its order, and listed as a failing task
 * until it returns:
 *
 * <ul>
 *   <li>A payment closer hangs after five minutes, and is then called again for that payment. If
 *       the second call hangs too, the check counts as failed, and the {@linkplain
 *       OrderingEngineBuilder#openPaymentGracePeriod grace period} begins. The other items
 *       continue.
 *   <li>A refund handler hangs after its lease. The other refunds wait, because refunds are sent
 *       one at a time.
 *   <li>An event handler hangs after its timeout. The other items continue.
 * </ul>
 *
 * <p>In the background, the engine interrupts a call that has hung for five minutes. If your own
 * scheduler calls {@link #runOnce} on one thread, the engine notices such a call only when you call
 * {@link #failingTasks} from another thread.
 *
 * <p>Only the engine implements this interface, and any version may add methods.
 */
public interface Maintenance {
  /**
   * Starts tasks on daemon threads, which run until the engine is closed. Each task has its own
   * thread, starts immediately, and runs again after a failure. A task that is already running is
   * not started again. Only manual maintenance needs this call; otherwise the tasks merely start
   * earlier, and the others still start by themselves.
   *
   * @param only the tasks to start; if empty, all enabled tasks
   * @return a handle that stops all tasks without closing the engine
   * @throws IllegalStateException if the engine is closed, or a named task is not enabled
   */
  RunningMaintenance start(MaintenanceTask... only);

  /**
   * Runs tasks once on the calling thread, in the order in which {@link MaintenanceTask} declares
   * them. Use this method in tests or from the application's own scheduler. Interrupting the
   * calling thread ends the run early.
   *
   * <p>Only event handlers and the payment closer run on other threads. The run waits for them, but
   * for a call of the closer only until its lease of five minutes ends.
   *
   * <p>One run handles at most 10,000 orders, 10,000 refunds, about 100,000 events and about
   * 100,000 idempotency keys.
   *
   * @param only the tasks to run; if empty, all enabled tasks
   * @return a report of the completed work and the failures; in tests, call {@link
   *     MaintenanceReport#orElseThrow} on it
   * @throws IllegalStateException if the engine is closed, or a named task is not enabled
   * @throws UnsupportedOperationException if the calling thread has a transaction open
   */
  MaintenanceReport runOnce(MaintenanceTask... only);

  /**
   * Returns the tasks that have failed at least three times in a row in this process, and those
   * with a call into the application that has outlasted its lease. Does not read the store, so it
   * suits a health check.
   *
   * <p>A run fails if it throws, or if one of its orders, payments or refunds fails. Unless the
   * application's own code has thrown it, the failure names that item. A task leaves the list after
   * a run without a failure. Background event delivery leaves the list when it delivers an event,
   * or after a minute without a failure; its handler's failures are listed by {@link
   * io.orderingengine.event.Events#delayed} instead. Event delivery also fails, once a minute,
   * while the shop's events are off.
   */
  List<FailingTask> failingTasks();

  /**
   * Switches the shop's {@linkplain OrderingEngineBuilder#events events} off, in all processes.
   * Waiting events are still delivered. First remove the settings that switch events on, or the
   * next process that starts with them does so again.
   *
   * @throws io.orderingengine.exception.StoreException if the switch was not stored
   * @throws UnsupportedOperationException if the calling thread has a transaction open
   */
  void switchEventsOff();

  /**
   * Stops counting the shop's {@linkplain OrderingEngineBuilder#bestSellers best sellers}, like
   * {@link #switchEventsOff}.
   */
  void switchBestSellersOff();
}
