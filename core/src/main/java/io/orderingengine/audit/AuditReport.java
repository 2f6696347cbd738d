package io.orderingengine.audit;

import java.util.List;

/**
 * The result of an audit. Immutable.
 *
 * @param rows the number of rows read
 * @param drifts the inconsistent values found, at most 1,000
 */
public record AuditReport(long rows, List<Drift> drifts) {
  /** Creates a report with an immutable copy of the drifts. */
  public AuditReport {
    drifts = List.copyOf(drifts);
  }

  /** Returns whether the audit found no inconsistencies. */
  public boolean isClean() {
    return drifts.isEmpty();
  }
}
