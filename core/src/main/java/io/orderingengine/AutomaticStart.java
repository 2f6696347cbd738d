package io.orderingengine;

import io.orderingengine.spi.OrderingStore;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides when an engine may start a task without a call of {@link Maintenance#start}. Measures
 * real time, because the engine's clock may stand still. Thread-safe.
 */
final class AutomaticStart {
  /**
   * The time before the first start, in which the application can set its handlers. A handler that
   * is set later is found within the same time.
   */
  static final Duration INTERVAL = Duration.ofSeconds(5);

  private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

  private final OrderingStore store;
  private final Map<MaintenanceTask, Long> postponedAt = new ConcurrentHashMap<>();
  private long nextStoreCheck = System.nanoTime();
  private boolean isWritable;

  AutomaticStart(OrderingStore store) {
    this.store = store;
  }

  /** Leaves the tasks to a test or a scheduler that runs them, for as long as it continues. */
  void postpone(Collection<MaintenanceTask> tasks) {
    tasks.forEach(task -> postponedAt.put(task, System.nanoTime()));
  }

  boolean isPostponed(MaintenanceTask task) {
    Long since = postponedAt.get(task);
    return since != null && System.nanoTime() - since < PAUSE_NANOS;
  }

  /** Asks a read-only store again after a pause, because a replica can be promoted. */
  synchronized boolean isStoreWritable() {
    if (!isWritable && System.nanoTime() - nextStoreCheck >= 0) {
      isWritable = !store.isReadOnly();
      nextStoreCheck = System.nanoTime() + PAUSE_NANOS;
    }
    return isWritable;
  }
}
