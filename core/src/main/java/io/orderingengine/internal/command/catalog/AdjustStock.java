package io.orderingengine.internal.command.catalog;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockOutOfRange;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Content;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Adds units to a stock, removes some, or sets it to what was counted.
 *
 * @param units the difference, or the counted units
 * @param reason for the history, or null
 */
public record AdjustStock(
    ProductOptionId id, long units, boolean isCounted, @Nullable String reason)
    implements ProductOptionCommand {
  @Override
  public String kind() {
    return isCounted ? "set-stock" : "adjust-stock";
  }

  @Override
  public void describe(Content content) {
    content.number(id.value()).number(units);
  }

  @Override
  public boolean needsFreshRows() {
    return isCounted;
  }

  @Override
  public Decision<ProductOption> decide(ProductOptionRow row, DecisionContext context) {
    long more = isCounted ? units - row.stock() : units;
    if (more < -row.stock()) {
      return Decision.reject(new OutOfStock(id, -more, row.stock()));
    }
    if (more > 0 && more > NewProductOption.MAX_STOCK - row.stock()) {
      return Decision.reject(new StockOutOfRange(id, row.stock(), more));
    }
    if (more == 0) {
      return unchanged(row, context);
    }
    Instant now = context.now();
    ProductOptionRow after = row.plus(more, now);
    context.insert(
        Table.STOCK_ADJUSTMENTS,
        new StockAdjustmentRow(context.nextId(), row.id(), more, now, null, reason));
    return update(
        row, isCounted ? after.counted(now) : after, EventType.STOCK_ADJUSTED, more, context);
  }
}
