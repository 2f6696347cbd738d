package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.support.Require;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a stock count.
 *
 * @param incoming the incoming units at the time of the count, or null if found units replace them
 * @param countedAt when the units were counted, or null if they were counted just now
 * @param reason the reason to record in the stock history, or null
 */
record StockCount(
    ProductOptionId id,
    long onHand,
    @Nullable Long incoming,
    @Nullable Instant countedAt,
    @Nullable String reason) {
  /** Checks the figures of a count; {@code name} is the argument that holds the units on hand. */
  static void requireFigures(String name, long onHand, @Nullable Long incoming) {
    Require.within(0, NewProductOption.MAX_STOCK, name, onHand);
    if (incoming != null) {
      Require.within(0, NewProductOption.MAX_STOCK, "incoming", incoming);
      Require.within(0, NewProductOption.MAX_STOCK, "onHand + incoming", onHand + incoming);
    }
  }

  /**
   * Returns the incoming units less the deliveries that were booked since the count, or null if the
   * count states none.
   */
  @Nullable Long stillIncoming(StockMovements movements) {
    if (incoming == null || countedAt == null) {
      return incoming;
    }
    return Math.max(0, incoming - movements.delivered());
  }
}
