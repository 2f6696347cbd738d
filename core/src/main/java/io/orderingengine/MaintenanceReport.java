package io.orderingengine;

import java.util.List;

/**
 * The result of {@link Maintenance#runOnce}. If the store fails during a batch, the counts exclude
 * that batch. Immutable.
 *
 * @param expiredOrders the number of unpaid orders that were cancelled
 * @param sentRefunds the number of refunds that the provider accepted
 * @param deliveredEvents the number of events that the handler processed
 * @param purgedKeys the number of idempotency keys that were deleted
 * @param compactedRows the number of best-seller rows that compaction removed
 * @param hasMore whether work may remain, because a task reached its limit or was interrupted
 * @param failures the first 100 failures of each task, including handler failures
 */
public record MaintenanceReport(
    int expiredOrders,
    int sentRefunds,
    int deliveredEvents,
    int purgedKeys,
    int compactedRows,
    boolean hasMore,
    List<Failure> failures) {
  /** Creates a report with an immutable copy of the failures. */
  public MaintenanceReport {
    failures = List.copyOf(failures);
  }

  /**
   * The failure of a task, or of a single refund or event delivery. A later run retries the work.
   *
   * @param task the task that failed
   * @param cause the exception or error that was thrown
   */
  public record Failure(MaintenanceTask task, Throwable cause) {}

  /**
   * Returns this report if nothing failed.
   *
   * @throws IllegalStateException if anything failed. The first failure is the cause, and the
   *     others are suppressed exceptions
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
