package io.orderingengine;

/**
 * Stops the background tasks of a {@link Maintenance} while the engine stays open. Closing the
 * engine also stops them, so most applications ignore this handle. Thread-safe.
 */
public final class RunningMaintenance implements AutoCloseable {
  private final Runnable stop;

  RunningMaintenance(Runnable stop) {
    this.stop = stop;
  }

  /**
   * Stops all tasks, which {@link Maintenance#start} can start again. Waits for running event
   * handlers until their timeout, and for other tasks up to 5 seconds; then interrupts them.
   */
  @Override
  public void close() {
    stop.run();
  }
}
