package io.orderingengine.catalog;

import io.orderingengine.value.Money;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A purchasable variant of a product, with its own price and stock. Other systems call it a variant
 * or an SKU. Immutable.
 *
 * @param id the option's id in the engine
 * @param productId the product that the option belongs to
 * @param value the text that distinguishes the option from the product's other options, such as
 *     {@code red, 43}
 * @param price the price of one unit
 * @param stock the units available for sale
 * @param forSale whether the option can be ordered
 * @param externalId the application's own id for this option, or null
 * @param createdAt when the option was added; never before the product's previous option, even if
 *     the clocks of two engines differ
 * @param modifiedAt when the option or its stock last changed
 * @param perCustomer how many units each customer can buy, or null if there is no limit
 * @param sharedLimitId identifies a {@linkplain Catalog#limitPerCustomer shared purchase limit}, or
 *     null if this option shares no limit. The limit is identified by the lowest option id in its
 *     group at the time the limit was set
 */
public record ProductOption(
    ProductOptionId id,
    ProductId productId,
    String value,
    Money price,
    long stock,
    boolean forSale,
    @Nullable String externalId,
    Instant createdAt,
    Instant modifiedAt,
    @Nullable Long perCustomer,
    @Nullable ProductOptionId sharedLimitId) {}
