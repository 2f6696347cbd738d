package io.orderingengine.monitoring;

/**
 * A listener for collecting metrics and traces. The listener is called concurrently, including on
 * the engine's own threads, so it must be fast and must not call the engine. Exceptions thrown by
 * the listener are logged and do not affect commands.
 *
 * <p>Without a listener, the same data is available as the JDK Flight Recorder events {@code
 * io.orderingengine.Command} and {@code io.orderingengine.Group}.
 */
public interface EngineListener {
  /**
   * Called when a command has completed, just before the caller receives the result.
   *
   * <p>For a blocking call, this method runs on the caller's thread, so it sees that thread's trace
   * and logging context. For an {@code Async} call, it can run on any thread, usually the
   * executor's.
   */
  default void commandEnded(EndedCommand command) {}

  /**
   * Called on a commit thread after a group commit, in which a group of commands shares one
   * transaction. Never called if the engine does not use group commit.
   *
   * @param commands the number of commands in the group
   */
  default void groupEnded(int commands) {}
}
