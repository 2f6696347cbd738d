package io.orderingengine.spi;

import java.util.List;

/** A product's row and its options in ascending id order. */
public record ProductRows(ProductRow product, List<ProductOptionRow> options) {}
