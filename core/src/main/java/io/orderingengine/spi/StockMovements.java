package io.orderingengine.spi;

/**
 * An option's stock, and what has changed its units on hand since a time, from one snapshot. Units
 * that left at exactly that time are included; units that arrived then are not.
 *
 * @param shipped the units in shipments that were not voided
 * @param adjusted the sum of the {@link StockAdjustmentRow#shelfUnits} of manual adjustments and
 *     returns
 * @param writtenOff the reserved units that orders have given up without restocking them
 * @param delivered the part of {@code adjusted} that manual adjustments have added, before losses
 */
public record StockMovements(
    StockRows stock, long shipped, long adjusted, long writtenOff, long delivered) {}
