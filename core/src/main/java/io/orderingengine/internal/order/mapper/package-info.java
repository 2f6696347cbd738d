/**
 * Converts rows to the order's model, and a changed model to guarded changes. {@code
 * PrefetchedOrder} reads the rows, {@code OrderDecoder} builds the model, and {@code OrderWriter}
 * writes a change. {@code NewOrderWriter} writes a new order, and {@code LedgerPersistence} loads
 * and saves the ledger. Every class whose name ends in {@code Encoding} describes one way in which
 * a fact is stored, and why.
 */
@NullMarked
package io.orderingengine.internal.order.mapper;

import org.jspecify.annotations.NullMarked;
