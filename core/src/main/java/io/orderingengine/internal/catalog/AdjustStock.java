package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.NotOnHand;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockChanged;
import io.orderingengine.catalog.StockOutOfRange;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.value.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * Changes an option's stock by a number of units, or sets it to a counted value.
 *
 * @param units the number of units to add (negative to remove), or the new stock if {@code
 *     expected} is set
 * @param expected the stock that the option must currently have, or null to add the units
 * @param reason the reason to record in the stock history, or null
 */
record AdjustStock(ProductOptionId id, long units, @Nullable Long expected, @Nullable String reason)
    implements ProductOptionCommand, IdempotentCommand<ProductOption> {
  private boolean isCounted() {
    return expected != null;
  }

  @Override
  public String kind() {
    return isCounted() ? "set-stock" : "adjust-stock";
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    fingerprint.number(id.value()).number(units);
  }

  @Override
  public boolean needsFreshRows() {
    return isCounted();
  }

  @Override
  public Decision<ProductOption> decide(ProductOptionRow row, DecisionContext context) {
    if (expected != null && expected != row.stock()) {
      return Decision.reject(new StockChanged(id, expected, row.stock()));
    }
    long more = isCounted() ? units - row.stock() : units;
    Rejection lacking = StockEditor.checkStock(row, -more);
    if (lacking != null) {
      return Decision.reject(lacking);
    }
    if (more == 0) {
      return unchanged(row, context);
    }
    var stock = new StockEditor(row.id(), context);
    long toShelf = isCounted() ? more + StockEditor.shortage(row) : more;
    if (isCounted() ? toShelf < 0 : toShelf > 0) {
      IncomingStock incoming = IncomingStock.read(stock);
      if (incoming == null) {
        return Decision.needsRows();
      }
      if (toShelf > 0) {
        more -= incoming.receive(more, reason, /* isCounted= */ false);
      } else {
        Long removable = incoming.onHandUpTo(-toShelf);
        if (removable == null) {
          return Decision.needsRows();
        }
        if (removable < -toShelf) {
          return Decision.reject(new NotOnHand(id, -toShelf, removable));
        }
      }
    }
    if (more > 0 && more > NewProductOption.MAX_STOCK - row.stock()) {
      return Decision.reject(new StockOutOfRange(id, row.stock(), more));
    }
    long added = isCounted() ? stock.correct(toShelf, reason) : stock.adjust(more, reason);
    if (isCounted()) {
      stock.markCounted(context.now());
    }
    context.emit(EventType.STOCK_ADJUSTED, row.id(), 0, added);
    return Decision.acceptAndRead(context, this, row.id());
  }
}
