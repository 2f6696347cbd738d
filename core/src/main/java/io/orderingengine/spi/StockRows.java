package io.orderingengine.spi;

/**
 * An option and its reserved units, from one snapshot.
 *
 * @param reserved the sum of the option's {@linkplain OrderRows#reserved reserved units} in all
 *     orders
 */
public record StockRows(ProductOptionRow option, long reserved) {}
