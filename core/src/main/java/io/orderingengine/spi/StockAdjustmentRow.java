package io.orderingengine.spi;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code stock_adjustment}: a stock change other than a sale. An option's first adjustment
 * is its opening stock. To calculate the stock, add up the adjustments that have no {@code
 * orderId}, and subtract each order item's {@code quantity - restocked}, or {@code refunded -
 * restocked} if the order is cancelled. This already accounts for the adjustments that have an
 * {@code orderId}.
 *
 * @param units the difference, positive or negative
 * @param orderId the order whose units were returned, or null
 * @param reason the reason for a manual change, or null
 * @param shelfUnits the change of the units on hand, which a count from an earlier time has not
 *     seen: a manual adjustment, a return from a customer, or, if negative with an {@code orderId},
 *     reserved units that were written off. Null for any other row
 */
public record StockAdjustmentRow(
    long id,
    long productDetailId,
    long units,
    Instant createdAt,
    @Nullable Long orderId,
    @Column(isCorrectable = true) @Nullable String reason,
    @Nullable Long shelfUnits)
    implements Row {}
