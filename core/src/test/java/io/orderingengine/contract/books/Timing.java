package io.orderingengine.contract.books;

/** How the clocks of a {@link ShopLife} move. */
public enum Timing {
  /** Each call has its own time. */
  TICKING,
  /** Most calls have the time of the call before, as in an application's unit tests. */
  STANDING,
  /** The calls go to two engines, whose clocks differ by more than the time between most calls. */
  SKEWED
}
