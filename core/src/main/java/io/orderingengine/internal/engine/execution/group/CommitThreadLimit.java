package io.orderingengine.internal.engine.execution.group;

import io.orderingengine.spi.Grouping;
import java.time.Duration;

/**
 * An adaptive limit on the number of commit threads that work at once. Each thread keeps another
 * database core busy, but more threads mean smaller groups and a higher cost per command. The best
 * number depends on the server, on row contention and on the database's other clients.
 *
 * <p>The limit is therefore found by experiment. A trial measures the throughput of the current
 * limit (A) and of a candidate (B) in four phases, A B B A, so that a rising or falling load favors
 * neither. A higher limit is adopted if it raises the throughput, and a lower limit if it keeps
 * about the same throughput. The limit doubles for as long as that helps, so that a large server is
 * saturated quickly. After a trial that changes nothing, the pause before the next trial grows.
 *
 * <p>Thread-safe. Only commit threads take the lock.
 */
final class CommitThreadLimit {
  private static final long MIN_PHASE_NANOS = Duration.ofMillis(200).toNanos();
  private static final long MIN_PAUSE_NANOS = Duration.ofMillis(500).toNanos();
  private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

  /** The minimum number of group commits per thread in each phase of a throughput trial. */
  private static final int MIN_GROUPS_PER_THREAD = 4;

  private static final int PHASES = 4;
  private static final double MIN_RATIO_TO_GROW = 1.1;
  private static final double MIN_RATIO_TO_SHRINK = 0.95;

  /**
   * A throughput trial changes the thread limit by {@code limit / STEP_DIVISOR}, unless the trial
   * doubles the limit.
   */
  private static final int STEP_DIVISOR = 3;

  private final int min;
  private final int max;
  private volatile int current;

  /** Whether work has arrived while all permitted commit threads were busy. */
  private volatile boolean isSaturated;

  private int baseline;
  private int candidate;
  private boolean triesMore = true;

  /**
   * Whether the next increase doubles the thread limit. This is true initially, and after an
   * increase that raised the throughput.
   */
  private boolean isDoubling = true;

  private long pause = MIN_PAUSE_NANOS;

  /** The index of the current trial phase, or -1 between trials. */
  private int phase = -1;

  private double baselineThroughput;
  private double candidateThroughput;
  private long phaseStart;
  private int commands;
  private int groups;

  CommitThreadLimit(Grouping grouping, long now) {
    min = grouping.leastLanes();
    max = grouping.lanes();
    baseline = min;
    current = min;
    phaseStart = now;
  }

  int threads() {
    return current;
  }

  /** Records that work is waiting while all permitted commit threads are busy. */
  void recordSaturation() {
    if (!isSaturated && min < max) {
      isSaturated = true;
    }
  }

  /** Records that a commit thread has completed a group of {@code size} commands. */
  synchronized void recordGroup(int size, long now) {
    if (min == max) {
      return;
    }
    commands += size;
    groups++;
    long time = now - phaseStart;
    if (phase < 0 && time >= pause) {
      beginTrial(now);
    } else if (phase >= 0 && time >= MIN_PHASE_NANOS && groups >= MIN_GROUPS_PER_THREAD * current) {
      endPhase((double) commands / time, now);
    }
  }

  private void beginTrial(long now) {
    boolean canTryMore = baseline < max && isSaturated;
    boolean canTryFewer = baseline > min;
    if (canTryMore || canTryFewer) {
      triesMore = canTryMore && (triesMore || !canTryFewer);
      int step = triesMore && isDoubling ? baseline : Math.max(1, baseline / STEP_DIVISOR);
      candidate = triesMore ? Math.min(max, baseline + step) : Math.max(min, baseline - step);
      phase = 0;
      baselineThroughput = 0;
      candidateThroughput = 0;
    }
    isSaturated = false;
    beginPhase(now);
  }

  private void endPhase(double commandsPerNano, long now) {
    if (isCandidatePhase(phase)) {
      candidateThroughput += commandsPerNano;
    } else {
      baselineThroughput += commandsPerNano;
    }
    phase++;
    if (phase == PHASES) {
      endTrial();
    }
    beginPhase(now);
  }

  private static boolean isCandidatePhase(int phase) {
    return phase == 1 || phase == 2;
  }

  private void endTrial() {
    phase = -1;
    boolean isBetter =
        candidateThroughput
            >= baselineThroughput * (triesMore ? MIN_RATIO_TO_GROW : MIN_RATIO_TO_SHRINK);
    isDoubling = triesMore && isBetter;
    if (isBetter) {
      baseline = candidate;
      pause = 0;
    } else {
      triesMore = !triesMore;
      pause = Math.min(MAX_PAUSE_NANOS, Math.max(MIN_PAUSE_NANOS, 2 * pause));
    }
  }

  private void beginPhase(long now) {
    current = isCandidatePhase(phase) ? candidate : baseline;
    phaseStart = now;
    commands = 0;
    groups = 0;
  }
}
