package io.orderingengine.spi;

import java.util.List;

/**
 * The result of {@link StoreQueries#searchProducts}.
 *
 * @param page the products of the requested page in the requested order, each with all its options
 * @param total the number of matching products on all pages
 */
public record ProductSearchRows(List<ProductRows> page, long total) {}
