package io.orderingengine.internal.maintenance;

import io.orderingengine.support.FailureStreak;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The failure streaks of one maintenance task, which can have several loops. Thread-safe. */
public final class TaskFailures {
  private final FailureStreak ofSingleRuns = new FailureStreak();
  private final List<FailureStreak> ofLoops = new CopyOnWriteArrayList<>();

  /** Returns the streak of the runs that the application schedules itself. */
  public FailureStreak ofSingleRuns() {
    return ofSingleRuns;
  }

  /** Returns a new streak for a loop that is starting. */
  public FailureStreak addLoop() {
    var streak = new FailureStreak();
    ofLoops.add(streak);
    return streak;
  }

  public void removeLoops() {
    ofLoops.clear();
  }

  /** Returns the streaks of the running loops or, without any, the streak of the single runs. */
  public List<FailureStreak> current() {
    List<FailureStreak> running = List.copyOf(ofLoops);
    return running.isEmpty() ? List.of(ofSingleRuns) : running;
  }
}
