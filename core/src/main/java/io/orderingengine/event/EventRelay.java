package io.orderingengine.event;

/**
 * Delivers events on its own threads until it is closed. Thread-safe.
 *
 * @deprecated Use {@code engine.maintenance().start()}, which returns a {@code RunningMaintenance}.
 */
@Deprecated
public interface EventRelay extends AutoCloseable {
  /**
   * Stops fetching events and waits for running handlers, for no longer than the handler timeout.
   * If a handler closes its own relay, the call does not wait. Closing the engine also closes its
   * relays.
   *
   * @deprecated Use {@code RunningMaintenance.close()}.
   */
  @Deprecated
  @Override
  void close();
}
