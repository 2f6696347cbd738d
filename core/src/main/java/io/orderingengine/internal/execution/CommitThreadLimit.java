package io.orderingengine.internal.execution;

import io.orderingengine.spi.Grouping;
import java.time.Duration;

/**
 * How many lanes work at once: as many as help. Each lane keeps another core of the database busy,
 * but a crowd that is split over more lanes forms smaller groups, which cost more for each command.
 * What is best depends on the server, on the rows that everybody wants, and on who else is there.
 *
 * <p>So it is tried out. Other lanes take turns with the present ones, in the order A B B A, so
 * that a growing or falling load counts for neither. More lanes stay if they complete more
 * commands, and fewer if they complete about as many. As long as more lanes help, they double, so
 * that a large server is soon busy. After a trial that has changed nothing, the next waits longer.
 * Thread-safe; only lanes take the lock.
 */
final class CommitThreadLimit {
  private static final long TURN = Duration.ofMillis(200).toNanos();
  private static final long SHORTEST_PAUSE = Duration.ofMillis(500).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofSeconds(10).toNanos();

  /** A turn is long enough for each lane to end several groups. */
  private static final int GROUPS = 4;

  private static final int TURNS = 4;
  private static final double MORE = 1.1;
  private static final double ABOUT_AS_MANY = 0.95;

  /** Unless the lanes double, a trial has a third more of them or a third fewer. */
  private static final int SMALL_STEP = 3;

  private final int least;
  private final int most;
  private volatile int present;

  /** Whether all lanes were busy when another could have worked. */
  private volatile boolean isWanted;

  private int settled;
  private int other;
  private boolean triesMore = true;

  /** Whether more lanes have helped in the last trial. */
  private boolean isDoubling = true;

  private long pause = SHORTEST_PAUSE;

  /** The turns that have ended, or -1 between two trials. */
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

  /** All lanes are busy, and there is work for another. */
  void wantMore() {
    if (!isWanted && least < most) {
      isWanted = true;
    }
  }

  /** A lane has completed a group. */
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
