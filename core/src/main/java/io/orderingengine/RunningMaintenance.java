package io.orderingengine;

/**
 * A handle that stops the background tasks of {@link Maintenance} without closing the engine.
 * Closing the engine also stops the tasks, so most applications can ignore this handle.
 * Thread-safe.
 */
public final class RunningMaintenance implements AutoCloseable {
  private final Runnable stop;

  RunningMaintenance(Runnable stop) {
    this.stop = stop;
  }

  /**
   * Stops all tasks. Waits for running event handlers until their timeout, and for other tasks up
   * to 5 seconds, and then interrupts them. {@link Maintenance#start} can restart the tasks.
   */
  @Override
  public void close() {
    stop.run();
  }
}
