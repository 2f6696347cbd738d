package io.orderingengine.support;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A logger that writes a repeating warning at most once per minute. Each method defines which
 * warnings count as repeats. Thread-safe.
 */
public final class ThrottledLogger {
  private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();
  private static final Object ANY_MESSAGE = new Object();

  private final Logger logger;

  /** The {@link System#nanoTime} of the last warning for each key. */
  private final Map<Object, Long> lastWarnings = new ConcurrentHashMap<>();

  public ThrottledLogger(Logger logger) {
    this.logger = logger;
  }

  /** Logs a warning, at most once per minute for each format string. */
  public void warn(String format, Object... arguments) {
    if (tryAcquire(format)) {
      logger.log(Level.WARNING, format, arguments);
    }
  }

  /**
   * Logs the message as a warning, or at DEBUG level if this method has already logged a warning in
   * the last minute.
   */
  public void warnOrDebug(String message) {
    logger.log(tryAcquire(ANY_MESSAGE) ? Level.WARNING : Level.DEBUG, message);
  }

  /**
   * Logs a failure, at most once per minute for each message. Never throws, even if memory is
   * exhausted.
   */
  public void warnPerMessage(String message, Throwable failure) {
    warnSafely(message, failure, /* perExceptionClass= */ false);
  }

  /** Logs a failure like {@link #warnPerMessage}, but throttles each exception class separately. */
  public void warnPerExceptionClass(String message, Throwable failure) {
    warnSafely(message, failure, /* perExceptionClass= */ true);
  }

  private void warnSafely(String message, Throwable failure, boolean perExceptionClass) {
    try {
      if (tryAcquire(perExceptionClass ? List.of(message, failure.getClass()) : message)) {
        logger.log(Level.WARNING, message, failure);
      }
    } catch (RuntimeException | Error ignored) {
      // The caller's background work must continue even if logging fails.
    }
  }

  /**
   * Returns whether a warning for {@code key} may be logged now. If so, blocks further warnings for
   * that key for one minute.
   */
  private boolean tryAcquire(Object key) {
    long now = System.nanoTime();
    Long last = lastWarnings.putIfAbsent(key, now);
    return last == null || (now - last >= INTERVAL_NANOS && lastWarnings.replace(key, last, now));
  }
}
