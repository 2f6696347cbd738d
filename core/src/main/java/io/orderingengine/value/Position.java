package io.orderingengine.value;

import io.orderingengine.support.Require;
import java.time.Instant;

/**
 * A position in a list that is ordered by creation time and id. Immutable.
 *
 * @param createdAt when the row was created
 * @param id the row's id, which breaks ties between rows with the same creation time
 */
public record Position(Instant createdAt, long id) implements Comparable<Position> {
  /**
   * Creates a position. The time must be in the years 1970 to 9999, and the id must not be
   * negative.
   */
  public Position {
    createdAt = Require.time("createdAt", createdAt);
    Require.notNegative("id", id);
  }

  /** Compares by time, then by id. */
  @Override
  public int compareTo(Position other) {
    int byTime = createdAt.compareTo(other.createdAt);
    return byTime != 0 ? byTime : Long.compare(id, other.id);
  }
}
