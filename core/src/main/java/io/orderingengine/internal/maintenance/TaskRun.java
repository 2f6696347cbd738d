package io.orderingengine.internal.maintenance;

import io.orderingengine.internal.isolation.Supervisor;
import io.orderingengine.support.FailureStreak;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * One run of a maintenance task. Counts the processed items and collects the failures. Thread-safe.
 */
public final class TaskRun {
  public static final Logger LOGGER = System.getLogger("io.orderingengine.maintenance");
  private static final int MAX_BATCHES = 10;
  private static final int MAX_FAILURES = 100;

  private final String taskName;
  private final FailureStreak streak;
  private final BooleanSupplier isStopped;
  private final List<Throwable> failures = new ArrayList<>();
  private int count;

  /** The work of a maintenance task, performed one batch at a time. */
  public interface Batch {
    /** Processes one batch, and returns whether more work may remain. */
    boolean handle(TaskRun run);
  }

  public TaskRun(String taskName, FailureStreak streak, BooleanSupplier isStopped) {
    this.streak = streak;
    this.taskName = taskName;
    this.isStopped = isStopped;
  }

  /**
   * Processes a limited number of batches, and returns whether more work may remain. Never throws.
   */
  public boolean execute(Batch batch) {
    try {
      boolean hasMore = true;
      for (int i = 0; i < MAX_BATCHES && hasMore && !isStopped(); i++) {
        hasMore = batch.handle(this);
      }
      return hasMore || isStopped();
    } catch (Throwable failure) {
      recordFailure(failure);
      log(failure);
      return false;
    } finally {
      updateStreak();
    }
  }

  private synchronized void updateStreak() {
    if (failures.isEmpty()) {
      streak.end();
    } else {
      streak.add(failures.get(failures.size() - 1));
    }
  }

  private void log(Throwable failure) {
    try {
      Level level = isStopped() ? Level.DEBUG : Level.WARNING;
      LOGGER.log(level, "maintenance task " + taskName + " failed and will run again", failure);
    } catch (Throwable ignored) {
      // Maintenance continues even if logging fails.
    }
  }

  public boolean isStopped() {
    return isStopped.getAsBoolean();
  }

  /** Returns the view of this run that a job gets. */
  Supervisor supervisor() {
    return new Supervisor(isStopped, this::recordFailure);
  }

  /** Adds {@code handled} to the number of processed items, and returns {@code handled}. */
  synchronized int count(int handled) {
    count += handled;
    return handled;
  }

  public synchronized int total() {
    return count;
  }

  /** Records a failure for the maintenance report, without logging it. */
  synchronized void recordFailure(Throwable failure) {
    if (failures.size() < MAX_FAILURES) {
      failures.add(failure);
    }
  }

  public synchronized List<Throwable> failures() {
    return List.copyOf(failures);
  }
}
