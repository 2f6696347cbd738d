package io.orderingengine.internal.command.catalog;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.rows.StockEditor;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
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
   * count states none.
   */
  @Nullable Long stillIncoming(Instant since, StoreQueries queries) {
    if (incoming == null || incoming == 0 || countedAt == null) {
      return incoming;
    }
    return Math.max(0, incoming - arrivedAfter(since, row -> true, queries));
  }

  /**
   * Returns the units of later deliveries, without the waiting units that orders have discarded.
   */
  public long deliveredAfter(Instant time, StoreQueries queries) {
    return arrivedAfter(time, row -> !StockEditor.NOT_RESTOCKED.equals(row.reason()), queries);
  }

  /** Reads the history, because {@link StockMovements#adjusted} is net of losses. */
  private long arrivedAfter(
      Instant time, Predicate<StockAdjustmentRow> counts, StoreQueries queries) {
    long units = 0;
    var after = new Position(time, Long.MAX_VALUE);
    while (true) {
      var page = new Keyset(/* newestFirst= */ false, after, PageRequest.MAX_SIZE);
      List<StockAdjustmentRow> rows = queries.stockAdjustments(id.value(), page);
      for (StockAdjustmentRow row : rows) {
        if (row.orderId() == null && row.shelfUnits() != null && counts.test(row)) {
          units += Math.max(0, row.shelfUnits());
        }
        after = new Position(row.createdAt(), row.id());
      }
      if (rows.size() < page.limit()) {
        return units;
      }
    }
  }
}
