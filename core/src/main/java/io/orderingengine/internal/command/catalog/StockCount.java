package io.orderingengine.internal.command.catalog;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a stock count.
 *
 * @param incoming the incoming units at the time of the count, or null if found units replace them
 * @param countedAt when the units were counted, or null if they were counted just now
 * @param reason the reason to record in the stock history, or null
 */
public record StockCount(
    ProductOptionId id,
    long onHand,
    @Nullable Long incoming,
    @Nullable Instant countedAt,
    @Nullable String reason) {
  /**
   * Returns the incoming units less the deliveries that were booked since the count, or null if the
   * count states none. Reads the history, because {@link StockMovements#adjusted} is net of losses.
   */
  @Nullable Long stillIncoming(Instant since, StoreQueries queries) {
    if (incoming == null || countedAt == null) {
      return incoming;
    }
    long units = incoming;
    var after = new Position(since, Long.MAX_VALUE);
    while (units > 0) {
      var page = new Keyset(/* newestFirst= */ false, after, PageRequest.MAX_SIZE);
      List<StockAdjustmentRow> rows = queries.stockAdjustments(id.value(), page);
      for (StockAdjustmentRow row : rows) {
        if (row.orderId() == null && row.shelfUnits() != null) {
          units -= Math.max(0, row.shelfUnits());
        }
        after = new Position(row.createdAt(), row.id());
      }
      if (rows.size() < page.limit()) {
        break;
      }
    }
    return Math.max(0, units);
  }
}
