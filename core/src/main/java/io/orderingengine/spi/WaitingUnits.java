package io.orderingengine.spi;

/**
 * The units of one order item that wait for stock, or are missing; see {@link
 * StoreQueries#waitingUnits}.
 *
 * @param units at least 1
 */
public record WaitingUnits(long orderId, long optionId, long units) {}
