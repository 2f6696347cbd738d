package io.orderingengine.stripe;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A warning that is logged at most once a minute, and otherwise at DEBUG. Thread-safe. */
final class ThrottledWarning {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.stripe");
  private final AtomicLong next = new AtomicLong(System.nanoTime());

  void log(String message) {
    long now = System.nanoTime();
    long due = next.get();
    boolean isDue = now - due >= 0 && next.compareAndSet(due, now + TimeUnit.MINUTES.toNanos(1));
    LOGGER.log(isDue ? Level.WARNING : Level.DEBUG, message);
  }
}
