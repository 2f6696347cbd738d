package io.orderingengine;

import io.orderingengine.support.Truncate;

/**
 * A maintenance task whose latest runs have failed; see {@link Maintenance#failingTasks}.
 * Immutable.
 */
public final class FailingTask {
  private final MaintenanceTask task;
  private final int failedRuns;
  private final Throwable lastFailure;

  FailingTask(MaintenanceTask task, int failedRuns, Throwable lastFailure) {
    this.task = task;
    this.failedRuns = failedRuns;
    this.lastFailure = lastFailure;
  }

  /** Returns the task. */
  public MaintenanceTask task() {
    return task;
  }

  /** Returns the number of runs that have failed in a row. */
  public int failedRuns() {
    return failedRuns;
  }

  /** Returns the exception or error of the latest failed run. */
  public Throwable lastFailure() {
    return lastFailure;
  }

  /** Returns a sentence with the task, the number of runs and the last failure. */
  @Override
  public String toString() {
    return task + " has failed " + failedRuns + " times in a row: " + Truncate.failure(lastFailure);
  }
}
