package io.orderingengine.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orderingengine.exception.ShopOverloadedException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests the overload of a JVM, whose command queue stays empty. {@code OverloadTest} has the rest.
 */
class LoadShedderTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final LoadShedder shedder = new LoadShedder(Duration.ofSeconds(10), 0);
  private long now;

  /**
   * Answers callers for some seconds. The late ones wake {@code lag} seconds after their results.
   */
  private void run(int seconds, int perSecond, int late, int lag) {
    for (int second = 0; second < seconds; second++) {
      now += SECOND;
      for (int i = 0; i < perSecond; i++) {
        shedder.recordWakeUp(now - (i < late ? lag * SECOND : 0), now);
      }
      shedder.recordGroup(perSecond, perSecond, now);
    }
  }

  private boolean refuses() {
    return catchThrowable(() -> shedder.admit(0, now, now)) instanceof ShopOverloadedException;
  }

  @Test
  void starvedCallersCauseRefusalsUntilTheyCatchUp() {
    run(20, 1_000, 1_000, 3);
    assertThat(refuses()).isFalse();
    run(2, 1_000, 1_000, 4);
    assertThat(refuses()).isTrue();
    run(1, 1_000, 1_000, 1);
    assertThat(refuses()).isTrue();
    run(1, 1_000, 0, 0);
    assertThat(refuses()).isFalse();
  }

  @Test
  void someStuckCallersCauseNoRefusal() {
    run(20, 1_000, 300, 5);
    assertThat(refuses()).isFalse();
    run(20, 5, 5, 5);
    assertThat(refuses()).isFalse();
  }

  @Test
  void pauseOfTheWholeJvmCausesNoRefusal() {
    run(10, 1_000, 0, 0);
    now += 5 * SECOND;
    run(3, 1_000, 1_000, 6);
    assertThat(refuses()).isFalse();
  }
}
