package io.orderingengine.contract.books;

/** How time advances between the calls of a {@link RandomShopActivity}. */
public enum ClockMode {
  /** The clock advances before every call. */
  TICKING,
  /** The clock rarely advances, as in an application's unit tests. */
  FROZEN,
  /**
   * The calls go to two engines with different clocks. The skew is larger than the usual time
   * between calls.
   */
  SKEWED
}
