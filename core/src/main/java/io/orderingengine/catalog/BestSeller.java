package io.orderingengine.catalog;

/**
 * A product and its units sold, as listed in a best-seller ranking.
 *
 * @param product the product as it was when the ranking was computed
 * @param units the units ordered across all options, excluding cancelled and refunded units
 */
public record BestSeller(Product product, long units) {}
