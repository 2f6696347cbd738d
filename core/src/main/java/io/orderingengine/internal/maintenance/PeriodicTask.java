package io.orderingengine.internal.maintenance;

import java.time.Duration;

/**
 * A maintenance task that repeats on a background thread.
 *
 * @param name the task's name in log messages
 * @param threadName the suffix of the thread's name; also identifies the running task
 * @param delay the pause before the first run
 * @param interval the pause after a run that failed or finished all work
 */
public record PeriodicTask(
    String name,
    String threadName,
    Duration delay,
    Duration interval,
    TaskRun.Batch batch,
    TaskFailures failures) {}
