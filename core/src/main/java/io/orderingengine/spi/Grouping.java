package io.orderingengine.spi;

import io.orderingengine.support.Require;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings for group commit, in which concurrent commands share one read and one commit. A
 * <em>lane</em> is a commit thread, which runs one group at a time. Immutable.
 */
public final class Grouping {
  private static final int MAX_LANES = 64;
  private static final int MAX_ROWS = 100_000;
  private static final Grouping NONE = new Grouping(0, 0, 0);

  private final int leastLanes;
  private final int lanes;
  private final int rows;

  private Grouping(int leastLanes, int lanes, int rows) {
    this.leastLanes = leastLanes;
    this.lanes = lanes;
    this.rows = rows;
  }

  /**
   * Returns settings that disable group commit. Each command runs in its own transaction, with no
   * limit on concurrency.
   */
  public static Grouping none() {
    return NONE;
  }

  /**
   * Returns settings for group commit with a fixed number of commit threads.
   *
   * @param lanes the number of commit threads, each with its own connection, 1 to 64
   * @param rows the maximum number of rows that a group reads and writes, 1 to 100,000; a command
   *     that needs more rows runs alone
   */
  public static Grouping of(int lanes, int rows) {
    return between(lanes, lanes, rows);
  }

  /**
   * Returns settings for group commit with an adaptive number of commit threads. The engine tunes
   * the number at run time, because the best number depends on the size of the database server.
   *
   * @param leastLanes the minimum number of commit threads, at least 1
   * @param mostLanes the maximum number of commit threads, at most 64
   * @param rows the maximum number of rows that a group reads and writes, 1 to 100,000; a command
   *     that needs more rows runs alone
   */
  public static Grouping between(int leastLanes, int mostLanes, int rows) {
    Require.within(1, MAX_LANES, "lanes", mostLanes);
    return new Grouping(
        Require.within(1, mostLanes, "leastLanes", leastLanes),
        mostLanes,
        Require.within(1, MAX_ROWS, "rows", rows));
  }

  /** Returns whether group commit is disabled. */
  public boolean isNone() {
    return lanes == 0;
  }

  /** Returns the minimum number of commit threads, or 0 if group commit is disabled. */
  public int leastLanes() {
    return leastLanes;
  }

  /** Returns the maximum number of commit threads, or 0 if group commit is disabled. */
  public int lanes() {
    return lanes;
  }

  /**
   * Returns the maximum number of rows that a group reads and writes, or 0 if group commit is
   * disabled.
   */
  public int rows() {
    return rows;
  }

  @Override
  public String toString() {
    return isNone()
        ? "Grouping[none]"
        : "Grouping[lanes="
            + (leastLanes < lanes ? leastLanes + ".." : "")
            + lanes
            + ", rows="
            + rows
            + "]";
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Grouping that && components().equals(that.components());
  }

  @Override
  public int hashCode() {
    return components().hashCode();
  }

  private List<?> components() {
    return Arrays.asList(leastLanes, lanes, rows);
  }
}
