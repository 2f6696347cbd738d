package io.orderingengine.spi;

/**
 * An option and its reserved units, from one snapshot.
 *
 * @param reserved the number of unrefunded units in orders that are neither shipped nor cancelled
 */
public record StockRows(ProductOptionRow option, long reserved) {}
