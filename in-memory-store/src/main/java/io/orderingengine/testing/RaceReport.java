package io.orderingengine.testing;

import io.orderingengine.value.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The result of a {@link Race} whose checks have passed. Immutable. */
public final class RaceReport {
  private final List<Outcome<Optional<Object>>> accepted;
  private final Map<String, Integer> rejected;

  RaceReport(List<Outcome<Optional<Object>>> accepted, Map<String, Integer> rejected) {
    this.accepted = accepted;
    this.rejected = Collections.unmodifiableMap(new TreeMap<>(rejected));
  }

  /** Returns the number of calls that succeeded, including replays. */
  public int accepted() {
    return accepted.size();
  }

  /** Returns the number of calls whose outcome {@linkplain Outcome#wasReplayed was a replay}. */
  public int replayed() {
    return (int) accepted.stream().filter(Outcome::wasReplayed).count();
  }

  /** Returns the number of rejected calls per code, such as {@code OUT_OF_STOCK}. */
  public Map<String, Integer> rejected() {
    return rejected;
  }

  /**
   * Returns the values of the calls that succeeded, without nulls.
   *
   * @throws ClassCastException if a value has another type
   */
  public <T> List<T> values(Class<T> type) {
    return accepted.stream().flatMap(each -> each.orElseThrow().stream()).map(type::cast).toList();
  }

  boolean hasOnly(Class<?> type) {
    return !accepted.isEmpty()
        && accepted.stream().allMatch(each -> type.isInstance(each.orElseThrow().orElse(null)));
  }

  /** Returns a summary such as {@code 5 accepted, rejected: {OUT_OF_STOCK=95}}. */
  @Override
  public String toString() {
    return accepted() + " accepted, rejected: " + rejected;
  }
}
