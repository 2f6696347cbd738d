package io.orderingengine.internal.audit;

import io.orderingengine.audit.Drift;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** All comparisons of one audit. */
final class SumComparisons {
  private final List<SumComparison> all = new ArrayList<>();

  /**
   * Creates and registers a comparison. {@code subject} labels its mismatches in the audit report.
   */
  SumComparison of(String subject) {
    var comparison = new SumComparison(subject);
    all.add(comparison);
    return comparison;
  }

  /**
   * Prepares the second pass. Returns false if all sums match, so that no second pass is needed.
   */
  boolean prepareSecondPass() {
    return all.stream().filter(SumComparison::prepareSecondPass).count() > 0;
  }

  Stream<Drift> drifts() {
    return all.stream().flatMap(SumComparison::drifts);
  }
}
