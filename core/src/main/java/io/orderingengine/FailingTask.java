package io.orderingengine;

import io.orderingengine.support.Truncate;

/**
 * A maintenance task whose latest runs have failed; see {@link Maintenance#failingTasks}.
 * Immutable.
 *
 * @param task the task
 * @param failedRuns the number of runs that have failed in a row; at least 1 while a call hangs
 * @param lastFailure the exception or error of the latest failed run. For a call that hangs, it is
 *     a {@link java.util.concurrent.TimeoutException} with the stack trace of that call
 */
public record FailingTask(MaintenanceTask task, int failedRuns, Throwable lastFailure) {
  /** Returns a sentence with the task, the number of runs and the last failure. */
  @Override
  public String toString() {
    return task + " has failed " + failedRuns + " times in a row: " + Truncate.failure(lastFailure);
  }
}
