package io.orderingengine.internal.execution;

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
  private static final long TURN = Duration.ofMillis(200).toNanos();
  private static final long SHORTEST_PAUSE = Duration.ofMillis(500).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofSeconds(10).toNanos();

  /** The minimum number of groups that a trial phase measures, per commit thread. */
  private static final int GROUPS = 4;

  private static final int TURNS = 4;
  private static final double MORE = 1.1;
  private static final double ABOUT_AS_MANY = 0.95;

  /** A trial raises or lowers the limit by one third, unless the limit is doubling. */
  private static final int SMALL_STEP = 3;

  private final int least;
  private final int most;
  private volatile int present;

  /** Whether work has arrived while all permitted commit threads were busy. */
  private volatile boolean isWanted;

  private int settled;
  private int other;
  private boolean triesMore = true;

  /** Whether the next increase doubles the limit. True at first and after a successful increase. */
  private boolean isDoubling = true;

  private long pause = SHORTEST_PAUSE;

  /** The index of the current trial phase, or -1 between trials. */
  private int turn = -1;

  private double speed;
  private double otherSpeed;
  private long begun;
  private int commands;
  private int groups;

  CommitThreadLimit(Grouping grouping, long now) {
    least = grouping.leastLanes();
    most = grouping.lanes();
    settled = least;
    present = least;
    begun = now;
  }

  int lanes() {
    return present;
  }

  /** Records that there is work for another commit thread while all permitted threads are busy. */
  void wantMore() {
    if (!isWanted && least < most) {
      isWanted = true;
    }
  }

  /** Records that a commit thread has completed a group of {@code size} commands. */
  synchronized void ended(int size, long now) {
    if (least == most) {
      return;
    }
    commands += size;
    groups++;
    long time = now - begun;
    if (turn < 0 && time >= pause) {
      beginTrial(now);
    } else if (turn >= 0 && time >= TURN && groups >= GROUPS * present) {
      endTurn((double) commands / time, now);
    }
  }

  private void beginTrial(long now) {
    boolean canTryMore = settled < most && isWanted;
    boolean canTryFewer = settled > least;
    if (canTryMore || canTryFewer) {
      triesMore = canTryMore && (triesMore || !canTryFewer);
      int step = triesMore && isDoubling ? settled : Math.max(1, settled / SMALL_STEP);
      other = triesMore ? Math.min(most, settled + step) : Math.max(least, settled - step);
      turn = 0;
      speed = 0;
      otherSpeed = 0;
    }
    isWanted = false;
    begin(now);
  }

  private void endTurn(double commandsPerNano, long now) {
    if (isOther(turn)) {
      otherSpeed += commandsPerNano;
    } else {
      speed += commandsPerNano;
    }
    turn++;
    if (turn == TURNS) {
      endTrial();
    }
    begin(now);
  }

  private static boolean isOther(int turn) {
    return turn == 1 || turn == 2;
  }

  private void endTrial() {
    turn = -1;
    boolean isBetter = otherSpeed >= speed * (triesMore ? MORE : ABOUT_AS_MANY);
    isDoubling = triesMore && isBetter;
    if (isBetter) {
      settled = other;
      pause = 0;
    } else {
      triesMore = !triesMore;
      pause = Math.min(LONGEST_PAUSE, Math.max(SHORTEST_PAUSE, 2 * pause));
    }
  }

  private void begin(long now) {
    present = isOther(turn) ? other : settled;
    begun = now;
    commands = 0;
    groups = 0;
  }
}
