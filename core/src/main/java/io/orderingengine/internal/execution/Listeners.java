package io.orderingengine.internal.execution;

import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.monitoring.EngineListener;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Consumer;

/** Calls all listeners of an engine, and logs their exceptions. Thread-safe. */
public final class Listeners implements EngineListener {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.monitoring");

  private final List<EngineListener> listeners;

  public Listeners(List<EngineListener> listeners) {
    this.listeners = List.copyOf(listeners);
  }

  /** Returns whether a listener is registered or Flight Recorder is recording command events. */
  public boolean areWatching() {
    return !listeners.isEmpty() || new CommandEvent().isEnabled();
  }

  @Override
  public void commandEnded(EndedCommand command) {
    tell(listener -> listener.commandEnded(command));
  }

  @Override
  public void groupEnded(int commands) {
    tell(listener -> listener.groupEnded(commands));
  }

  private void tell(Consumer<EngineListener> fact) {
    for (EngineListener listener : listeners) {
      try {
        fact.accept(listener);
      } catch (RuntimeException failure) {
        LOGGER.log(Level.WARNING, "an engine listener has failed", failure);
      }
    }
  }
}
