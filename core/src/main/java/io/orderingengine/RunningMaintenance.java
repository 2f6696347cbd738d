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
   * Stops all tasks. Running event handlers may continue until their timeout, and other running
   * tasks for up to 5 seconds. Any work that is still running is then interrupted. {@link
   * Maintenance#start} can restart the tasks.
   */
  @Override
  public void close() {
    stop.run();
  }
}
