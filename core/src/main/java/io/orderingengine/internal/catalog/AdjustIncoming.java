package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockOutOfRange;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;
import org.jspecify.annotations.Nullable;

/**
 * Announces incoming units, or withdraws at most as many as there are.
 *
 * @param reason the reason to record in the stock history, or null
 */
record AdjustIncoming(ProductOptionId id, long units, @Nullable String reason)
    implements ProductOptionCommand, IdempotentCommand<ProductOption> {
  static final String KIND = "adjust-incoming";

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    fingerprint.number(id.value()).number(units);
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder()
        .row(Table.PRODUCT_OPTIONS, id.value())
        .row(Table.INCOMING_STOCK.key(id.value()))
        .row(Table.SETTINGS, SettingRow.INCOMING_STOCK)
        .build();
  }

  @Override
  public Decision<ProductOption> decide(ProductOptionRow row, DecisionContext context) {
    IncomingStock incoming = IncomingStock.of(new StockEditor(row.id(), context));
    long more = Math.max(units, -incoming.units());
    if (more == 0) {
      return unchanged(row, context);
    }
    if (more > 0 && more > NewProductOption.MAX_STOCK - Math.max(row.stock(), incoming.units())) {
      return Decision.reject(new StockOutOfRange(id, row.stock(), more));
    }
    context.emit(EventType.STOCK_ADJUSTED, row.id(), 0, incoming.announce(more, reason));
    return Decision.acceptAndRead(context, this, row.id());
  }
}
