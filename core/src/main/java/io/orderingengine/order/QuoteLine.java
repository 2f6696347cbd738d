package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Money;
import org.jspecify.annotations.Nullable;

/**
 * One item of a {@link Quote}, with the values that its {@link OrderItem} would have. Immutable.
 *
 * @param optionId the option
 * @param name the brand, product name and option, or null if an earlier version stored the option
 * @param unitPrice the current price of one unit
 * @param quantity the number of units
 * @param discountShare the item's share of all discounts, including the coupon's
 * @param charge the item's extra charge, such as tax
 * @param paymentAmount the price of the units, less the discount, plus the charge
 */
public record QuoteLine(
    ProductOptionId optionId,
    @Nullable String name,
    Money unitPrice,
    long quantity,
    Money discountShare,
    Money charge,
    Money paymentAmount) {}
