package io.orderingengine.handlers;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.handlers.RefundScenario.SeededBug;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs seeded {@linkplain RefundScenario refund scenarios}. {@code -Dhandlers.seeds=N} sets the
 * number of seeds, and {@code -Dhandlers.from=N} sets the first seed. The test is isolated, because
 * it turns off the engine's logging.
 */
@Isolated
class FaultyRefundHandlersTest {
  private static final int SEEDS = 300;

  private final Logger logger = Logger.getLogger("io.orderingengine");
  private final Level level = logger.getLevel();

  @BeforeEach
  void hideWarnings() {
    logger.setLevel(Level.OFF);
  }

  @AfterEach
  void showWarnings() {
    logger.setLevel(level);
  }

  private static RefundScenario run(long seed, SeededBug bug) {
    try (var scenario = new RefundScenario(seed, bug)) {
      scenario.run();
      return scenario;
    }
  }

  @Test
  @Tag("everything")
  void everyRefundIsSentOnceOrEscalatedToOperator() {
    long from = Long.getLong("handlers.from", 1);
    for (long seed = from; seed < from + Long.getLong("handlers.seeds", SEEDS); seed++) {
      RefundScenario scenario = run(seed, SeededBug.NONE);
      assertThat(scenario.violations)
          .as("-Dhandlers.from=%s%n%s%n", seed, String.join("\n", scenario.log))
          .isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PROVIDER_IGNORES_KEYS, more is sent than is owed",
    "OPERATOR_DOES_NOT_LOOK_UP, more is sent than is owed",
    "FAILURES_ARE_NOT_REPORTED, the customer gets too little",
    "CLOCK_STANDS_STILL, the sender does not stop"
  })
  @Tag("everything")
  void seededBugIsDetected(SeededBug bug, String violation) {
    boolean isFound =
        LongStream.rangeClosed(1, SEEDS)
            .anyMatch(
                seed ->
                    run(seed, bug).violations.stream()
                        .anyMatch(found -> found.startsWith(violation)));
    assertThat(isFound).isTrue();
  }
}
