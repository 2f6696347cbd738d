package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.spi.ProductOptionRow;

/** Puts an option on sale or takes it off sale. Does nothing if the value is unchanged. */
record SetForSale(ProductOptionId id, boolean forSale)
    implements ProductOptionCommand, IdempotentCommand<ProductOption> {
  @Override
  public String kind() {
    return "set-on-sale";
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    fingerprint.number(id.value()).flag(forSale);
  }

  @Override
  public Decision<ProductOption> decide(ProductOptionRow row, DecisionContext context) {
    EventType type = forSale ? EventType.SALE_OPENED : EventType.SALE_CLOSED;
    return row.onSale() == forSale
        ? unchanged(row, context)
        : update(row, row.withOnSale(forSale, context.now()), type, 0, context);
  }
}
