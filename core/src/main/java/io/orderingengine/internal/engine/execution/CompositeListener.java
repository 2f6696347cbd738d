package io.orderingengine.internal.engine.execution;

import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.monitoring.EngineListener;
import io.orderingengine.support.CallerContext;
import io.orderingengine.support.LockWaitListener;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Calls all listeners of an engine, and logs their exceptions. Thread-safe. */
public final class CompositeListener implements EngineListener {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.monitoring");

  private final List<EngineListener> listeners;

  public CompositeListener(List<EngineListener> listeners) {
    this.listeners = List.copyOf(listeners);
  }

  /** Returns whether a listener is registered or Flight Recorder is recording command events. */
  public boolean isEnabled() {
    return !listeners.isEmpty() || new CommandJfrEvent().isEnabled();
  }

  /** Returns the listeners for one call of this thread, which may end on another thread. */
  public CompositeListener capture() {
    List<EngineListener> captured = new ArrayList<>();
    notifyListeners(
        each ->
            captured.add(
                each instanceof CallerContext context ? (EngineListener) context.capture() : each));
    return new CompositeListener(captured);
  }

  @Override
  public void commandEnded(EndedCommand command) {
    notifyListeners(listener -> listener.commandEnded(command));
  }

  void commandEndedAfterLock(EndedCommand command, String lock, Duration time) {
    capture()
        .notifyListeners(
            listener -> {
              if (listener instanceof LockWaitListener waits) {
                waits.waitedForLock(lock, time);
              }
              listener.commandEnded(command);
            });
  }

  @Override
  public void groupEnded(int commands) {
    notifyListeners(listener -> listener.groupEnded(commands));
  }

  private void notifyListeners(Consumer<EngineListener> notification) {
    for (EngineListener listener : listeners) {
      try {
        notification.accept(listener);
      } catch (RuntimeException failure) {
        LOGGER.log(Level.WARNING, "an engine listener has failed", failure);
      }
    }
  }
}
