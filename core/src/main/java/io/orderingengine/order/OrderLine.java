package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * An order item after all exchanges; see {@link OrderDetails#lines}. Immutable.
 *
 * @param itemId the {@linkplain OrderItem#id order item}
 * @param optionId the item's option
 * @param name the item's {@linkplain OrderItem#name name}, or null
 * @param quantity the units that were not exchanged, including those that were refunded
 * @param remainingQuantity the units that the customer has or will get: {@code quantity} less the
 *     refunded units, and zero if the order is cancelled; see also {@link OrderDetails#returnable}
 * @param unitPrice the price before discounts. A replacement has that of the units that it replaced
 * @param taxPercent the tax rate, or null if the order has no rates
 * @param refundable what is left to refund for the remaining units, by their return or as a
 *     reduction. It is at most what is left of the order. After a refund of a plain amount, the
 *     lines and the fee together can exceed that
 */
public record OrderLine(
    long itemId,
    ProductOptionId optionId,
    @Nullable String name,
    long quantity,
    long remainingQuantity,
    Money unitPrice,
    @Nullable BigDecimal taxPercent,
    Money refundable) {}
