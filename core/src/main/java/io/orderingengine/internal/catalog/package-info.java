/**
 * Products, options, prices and purchase limits, and the stock: start with {@code StockEditor} and
 * {@code RecordStockCount} for its rules.
 */
@NullMarked
package io.orderingengine.internal.catalog;

import org.jspecify.annotations.NullMarked;
