package io.orderingengine.internal.audit;

import io.orderingengine.audit.Drift;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** All comparisons of expected and actual sums in one audit. */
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
   * Prepares the audit's second pass, which examines the sums that did not match. Returns false if
   * all sums match, in which case no second pass is needed.
   */
  boolean prepareSecondPass() {
    return all.stream().filter(SumComparison::prepareSecondPass).count() > 0;
  }

  Stream<Drift> drifts() {
    return all.stream().flatMap(SumComparison::drifts);
  }
}
