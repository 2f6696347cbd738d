package io.orderingengine.catalog;

/**
 * The order of a {@link ProductQuery}'s results. Product ids break ties, so pages never overlap.
 */
public enum ProductSort {
  /** By creation time, newest first. */
  NEWEST,

  /**
   * By name, ascending, ignoring case. The place of accented letters, other scripts, spaces and
   * punctuation depends on the store and on the database's collation.
   */
  NAME,

  /** By {@linkplain ProductMatch#lowestPrice the lowest matching price}, cheapest first. */
  LOWEST_PRICE,

  /**
   * The reverse of {@link #LOWEST_PRICE}: most expensive first, by the "from" price that a list
   * shows for each product.
   */
  HIGHEST_PRICE
}
