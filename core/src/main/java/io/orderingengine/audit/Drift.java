package io.orderingengine.audit;

/**
 * A stored value that does not match the value computed from other rows. Immutable.
 *
 * @param subject the name of the value, such as "stock of option"
 * @param id the id of the row
 * @param actual the stored value
 * @param expected the value computed from other rows
 */
public record Drift(String subject, long id, long actual, long expected) {
  /** Returns a human-readable description of the inconsistency. */
  @Override
  public String toString() {
    return "%s %d is %d, but the other rows add up to %d".formatted(subject, id, actual, expected);
  }
}
