package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.STATE;

import java.time.Instant;

/**
 * A row of {@code order_tax}: the part of an order's price that has one tax rate. It is inserted
 * together with the order, and only a change of the coupon changes its amounts.
 *
 * @param percentMicros the rate in millionths of a percent, so 19% is 19,000,000
 * @param isDefault whether the rate applies to the fee, and to the items without an {@link
 *     OrderItemTaxRow}; true in one row of an order
 * @param isIncluded whether the prices included the tax; the same in all rows of an order
 * @param rounding the name of the {@link java.math.RoundingMode}; the same in all rows of an order
 * @param grossAmount the amount after discounts, including the tax
 */
public record OrderTaxRow(
    long id,
    long orderId,
    long percentMicros,
    boolean isDefault,
    boolean isIncluded,
    String rounding,
    @Column(STATE) long grossAmount,
    @Column(STATE) long taxAmount,
    Instant createdAt)
    implements OrderFactRow {}
