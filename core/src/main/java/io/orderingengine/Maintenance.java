package io.orderingengine;

/**
 * The background work of an engine: order expiry, refunds, event delivery, the purge of idempotency
 * keys, and best-seller compaction. Any number of processes can run it at once. Thread-safe.
 *
 * <pre>{@code
 * OrderingEngine engine =
 *     OrderingEngine.builder()
 *         .store(store)
 *         .refundHandler(cardRefunds)
 *         .eventDelivery(Delivery.to(warehouse::send))
 *         .build();
 * engine.maintenance().start();
 * }</pre>
 *
 * <p>Without arguments, both methods run every {@link MaintenanceTask} that the engine's settings
 * enable. A task's failure, even an {@link Error}, is logged and does not affect the other tasks.
 */
public interface Maintenance {
  /**
   * Runs tasks on daemon threads until the engine is closed. Each task has its own thread, begins
   * at once, and runs again after a failure. A task that is already running is not started again.
   *
   * @param only the tasks to start; by default all that are enabled
   * @return a handle that stops all tasks without closing the engine
   * @throws IllegalStateException if the engine is closed, or a named task is not enabled
   */
  RunningMaintenance start(MaintenanceTask... only);

  /**
   * Runs tasks once on the calling thread, in the order of {@link MaintenanceTask}, for tests and
   * for the application's own scheduler. Event handlers run on other threads, so that they can time
   * out, and this method waits for them. An interrupt ends the run early.
   *
   * <p>One run handles at most 10,000 orders, 10,000 refunds, and about 100,000 events and keys.
   *
   * @param only the tasks to run; by default all that are enabled
   * @return what was done and what failed; call {@link MaintenanceReport#orElseThrow} in tests
   * @throws IllegalStateException if the engine is closed, or a named task is not enabled
   * @throws UnsupportedOperationException if the calling thread has a transaction open
   */
  MaintenanceReport runOnce(MaintenanceTask... only);
}
