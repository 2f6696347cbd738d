package io.orderingengine.internal.audit;

import io.orderingengine.audit.Drift;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** All comparisons of one audit. */
final class Comparisons {
  private final List<SumComparison> all = new ArrayList<>();

  /** Adds a comparison, whose drifts have this subject. */
  SumComparison of(String subject) {
    var comparison = new SumComparison(subject);
    all.add(comparison);
    return comparison;
  }

  /** Prepares the second pass; false if it is not needed, because everything adds up. */
  boolean look() {
    return all.stream().filter(SumComparison::look).count() > 0;
  }

  Stream<Drift> drifts() {
    return all.stream().flatMap(SumComparison::drifts);
  }
}
