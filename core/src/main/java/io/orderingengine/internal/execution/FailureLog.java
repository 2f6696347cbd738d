package io.orderingengine.internal.execution;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Logs background failures that no caller sees. They tend to repeat, so each exception class is
 * logged at most once a minute. Thread-safe.
 */
final class FailureLog {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.execution");
  private static final long WARN_AGAIN = Duration.ofMinutes(1).toNanos();

  private final String message;
  private final Map<Class<?>, Long> lastWarnings = new ConcurrentHashMap<>();

  FailureLog(String message) {
    this.message = message;
  }

  /** Logs a failure. Never throws, not even for lack of memory. */
  void warn(Throwable failure) {
    try {
      long now = System.nanoTime();
      long logged =
          lastWarnings.merge(
              failure.getClass(), now, (last, next) -> next - last < WARN_AGAIN ? last : next);
      if (logged == now) {
        LOGGER.log(Level.WARNING, message, failure);
      }
    } catch (RuntimeException | Error unlogged) {
      // The work continues even if logging fails.
    }
  }
}
