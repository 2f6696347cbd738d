package io.orderingengine.internal.command.catalog;

import io.orderingengine.catalog.StockLevel;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Content;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.RepeatableCommand;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StockRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sets the units on hand. Orders and cancellations move units between the stock and the reserved
 * units, and leave their sum as it is. So the difference between the count and the sum in one
 * snapshot stays right, whatever is sold meanwhile. Only another count invalidates it.
 *
 * @param known the option and its reserved units in that snapshot
 */
public record CountStock(StockRows known, long units, @Nullable String reason)
    implements RepeatableCommand<StockLevel> {
  private long id() {
    return known.option().id();
  }

  @Override
  public String kind() {
    return "count-stock";
  }

  @Override
  public void describe(Content content) {
    content.number(id()).number(units);
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder().row(Table.PRODUCT_OPTIONS, id()).build();
  }

  @Override
  public boolean needsFreshRows() {
    return true;
  }

  @Override
  public Decision<StockLevel> decide(DecisionContext context) {
    var stock = new Stock(id(), context);
    ProductOptionRow row = stock.row();
    if (!Objects.equals(row.countedAt(), known.option().countedAt())) {
      return new Decision.More<>(
          queries -> new CountStock(visible(queries.stock(id())), units, reason));
    }
    long difference = units - Stock.onHand(known);
    if (difference == 0 && Math.min(row.stock(), Stock.shortage(row)) == 0) {
      context.guard(Table.PRODUCT_OPTIONS, row);
    } else {
      context.emit(EventType.STOCK_ADJUSTED, id(), 0, stock.add(difference, null, reason));
      stock.markCounted();
    }
    return context.acceptAndRead(this, id());
  }

  @Override
  public StockLevel read(StoreQueries queries, long resultId, Instant now) {
    return Stock.level(visible(queries.stock(resultId)));
  }
}
