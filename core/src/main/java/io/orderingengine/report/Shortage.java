package io.orderingengine.report;

import io.orderingengine.catalog.ProductOptionId;
import java.time.Instant;

/**
 * A product option with fewer units on hand and incoming than its orders need. Immutable.
 *
 * @param optionId the option
 * @param name the brand, product name and option; only the option if it predates item names
 * @param units the missing units; see {@link io.orderingengine.catalog.StockLevel#shortage}
 * @param countedAt the time of the last stock count, or of the option's last change if it was never
 *     counted
 */
public record Shortage(ProductOptionId optionId, String name, long units, Instant countedAt) {}
