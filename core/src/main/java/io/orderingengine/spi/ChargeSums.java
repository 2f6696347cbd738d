package io.orderingengine.spi;

/**
 * Sums over the orders whose {@code payment.paid_at} is in one interval.
 *
 * @param interval the index of the interval
 * @param charges the sum of the charges of the orders' items without an {@code edit_number}
 * @param deducted the sum of the orders' {@code deducted_amount}, without that of their edits'
 *     refunds
 */
public record ChargeSums(int interval, long charges, long deducted) {}
