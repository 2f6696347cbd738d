package io.orderingengine.internal.engine.execution.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.spi.Grouping;
import java.time.Duration;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests how the number of commit threads adapts to simulated database servers. */
class CommitThreadLimitTest {
  private static final int CALLERS = 256;

  /** The fixed cost of a group commit: its round trips and the log flush. */
  private static final double GROUP_MICROS = 900;

  private static final double COMMAND_MICROS = 165;

  private final Random random = new Random(20_261_222);
  private final CommitThreadLimit limit = new CommitThreadLimit(Grouping.between(2, 32, 2_000), 0);
  private double now;

  /**
   * Simulates constant load for the given time.
   *
   * @param cores returns how many commits the server can process in parallel, given the thread
   *     count
   */
  private void run(Duration time, IntUnaryOperator cores) {
    double end = now + time.toNanos() / 1e3;
    var ends = new PriorityQueue<Double>();
    while (now < end) {
      while (ends.size() < limit.threads()) {
        int threads = limit.threads();
        double slower = Math.max(1, (double) threads / cores.applyAsInt(threads));
        double noise = 0.8 + 0.4 * random.nextDouble();
        ends.add(now + (GROUP_MICROS + COMMAND_MICROS * slower * CALLERS / threads) * noise);
        limit.recordSaturation();
      }
      int threads = limit.threads();
      now = ends.remove();
      limit.recordGroup(CALLERS / threads, (long) (now * 1e3));
    }
  }

  @Test
  void limitRisesQuicklyOnLargeServer() {
    run(Duration.ofSeconds(10), threads -> 32);
    assertThat(limit.threads()).isGreaterThanOrEqualTo(16);
  }

  @Test
  void limitStaysLowOnSmallServer() {
    run(Duration.ofMinutes(1), threads -> 2);
    assertThat(limit.threads()).isLessThanOrEqualTo(4);
  }

  /** Simulates commit threads that wait for each other's row locks. */
  @Test
  void limitStaysLowUnderLockContention() {
    run(Duration.ofMinutes(1), threads -> Math.max(1, 6 - threads));
    assertThat(limit.threads()).isLessThanOrEqualTo(4);
  }

  @Test
  void limitAdaptsToChangingServerCapacity() {
    run(Duration.ofSeconds(20), threads -> 32);
    run(Duration.ofMinutes(2), threads -> 2);
    assertThat(limit.threads()).isLessThanOrEqualTo(4);
    run(Duration.ofMinutes(1), threads -> 32);
    assertThat(limit.threads()).isGreaterThanOrEqualTo(12);
  }

  @Test
  void limitStaysAtMinimumUnderLightLoad() {
    for (long at = 0; at < 60_000; at++) {
      limit.recordGroup(1, at * 1_000_000);
    }
    assertThat(limit.threads()).isEqualTo(2);
  }
}
