package io.orderingengine.spring.console;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Awaitility with the settings that these tests need. */
final class Waits {
  private Waits() {}

  /**
   * Returns a wait of at most two minutes. It polls at once and on the calling thread, which may
   * hold a transaction. It ignores uncaught exceptions of other threads, which may belong to
   * another test.
   */
  static ConditionFactory await(String description) {
    return Awaitility.await(description)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(2))
        .atMost(Duration.ofMinutes(2));
  }
}
