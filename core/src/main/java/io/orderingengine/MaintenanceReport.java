package io.orderingengine;

import java.util.List;

/**
 * The result of {@link Maintenance#runOnce}. The counts omit a batch that a failure of the store
 * has ended. Immutable.
 *
 * @param expiredOrders the number of unpaid orders that were cancelled
 * @param sentRefunds the number of refunds that the provider accepted
 * @param deliveredEvents the number of events that the handler processed
 * @param purgedKeys the number of idempotency keys that were deleted
 * @param compactedRows the number of rows by which the best-seller counts shrank
 * @param hasMore whether a task stopped at its limit or was interrupted, so that work may be left
 * @param failures the first 100 failures of each task, including those of handlers
 */
public record MaintenanceReport(
    int expiredOrders,
    int sentRefunds,
    int deliveredEvents,
    int purgedKeys,
    int compactedRows,
    boolean hasMore,
    List<Failure> failures) {
  /** Copies the failures. */
  public MaintenanceReport {
    failures = List.copyOf(failures);
  }

  /**
   * A failure of a task, or of one of its refunds or events. A later run retries the work.
   *
   * @param task the task that failed
   * @param cause what was thrown
   */
  public record Failure(MaintenanceTask task, Throwable cause) {}

  /**
   * Returns this report if nothing failed.
   *
   * @throws IllegalStateException with the first failure as its cause and the others suppressed
   */
  public MaintenanceReport orElseThrow() {
    if (failures.isEmpty()) {
      return this;
    }
    Failure first = failures.get(0);
    var thrown =
        new IllegalStateException("maintenance task " + first.task() + " failed", first.cause());
    failures.stream().skip(1).forEach(other -> thrown.addSuppressed(other.cause()));
    throw thrown;
  }
}
