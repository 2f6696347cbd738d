package io.orderingengine.support;

/**
 * The rule of who waits for stock: the reserved units that an option's shelf lacks fall on its
 * newest unshipped items. Every store offers those items to {@link #take}, newest first. The JDBI
 * store also has the rule as a SQL window, to filter a page of orders. Not thread-safe.
 */
public final class StockLack {
  private long rest;

  /** Starts with the units that are reserved, but are not on the shelf; zero or less for none. */
  public StockLack(long units) {
    rest = Math.max(0, units);
  }

  /** Returns the units that no item has taken yet. At zero, no older item waits. */
  public long rest() {
    return rest;
  }

  /** Returns how many of the next older item's reserved units wait. */
  public long take(long reserved) {
    long waiting = Math.min(rest, reserved);
    rest -= waiting;
    return waiting;
  }
}
