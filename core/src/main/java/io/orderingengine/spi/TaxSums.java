package io.orderingengine.spi;

import org.jspecify.annotations.Nullable;

/**
 * The sums of {@link OrderTaxRow}s with one rate, of orders that were paid in one interval.
 *
 * @param interval the index of the interval
 * @param percentMicros the rate, or null for the orders without such rows
 * @param gross the sum of {@code gross_amount}; without a rate, of {@link PaidSums#paid}
 * @param tax the sum of {@code tax_amount}, or 0 without a rate
 * @param deductedOrderId null, unless these are the amounts of one order with rates and a {@code
 *     deducted_amount}. Such an order is not added to others, because the engine must correct it
 */
public record TaxSums(
    int interval,
    @Nullable Long percentMicros,
    long gross,
    long tax,
    @Nullable Long deductedOrderId) {}
