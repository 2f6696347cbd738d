package io.orderingengine.event;

/**
 * Delivers events on its own threads until it is closed. Thread-safe.
 *
 * @deprecated Use {@code engine.maintenance().start()}, which returns a {@code RunningMaintenance}.
 */
@Deprecated
public interface EventRelay extends AutoCloseable {
  /**
   * Stops taking events and waits for running handlers, at most for their timeout. A handler that
   * closes its own relay does not wait. Closing the engine closes its relays.
   *
   * @deprecated Use {@code RunningMaintenance.close()}.
   */
  @Deprecated
  @Override
  void close();
}
