package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.ReadBackCommand;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;

/** A command that changes an option, and is rejected if the option does not exist. */
interface ProductOptionCommand extends ReadBackCommand<ProductOption> {
  ProductOptionId id();

  /** Accepts or rejects the command, given the option's current row. */
  Decision<ProductOption> decide(ProductOptionRow row, DecisionContext context);

  @Override
  default RowKeys keys() {
    return RowKeys.builder().row(Table.PRODUCT_OPTIONS, id().value()).build();
  }

  @Override
  default Decision<ProductOption> decide(DecisionContext context) {
    ProductOptionRow row = SellableRows.find(Table.PRODUCT_OPTIONS, id().value(), context);
    return row == null ? Decision.reject(new ProductOptionNotFound(id())) : decide(row, context);
  }

  @Override
  default ProductOption read(StoreQueries queries, long resultId, Instant now) {
    return CatalogConverter.productOption(
        requireVisible(queries.find(Table.PRODUCT_OPTIONS, resultId)));
  }

  @Override
  default Map<Long, ProductOption> readAll(StoreQueries queries, RowIds resultIds, Instant now) {
    return queries.find(Table.PRODUCT_OPTIONS, resultIds).stream()
        .collect(Collectors.toMap(ProductOptionRow::id, CatalogConverter::productOption));
  }

  /** Updates the option, emits an event and accepts the command. */
  default Decision<ProductOption> update(
      ProductOptionRow before,
      ProductOptionRow after,
      EventType type,
      long amount,
      DecisionContext context) {
    context.update(Table.PRODUCT_OPTIONS, before, after);
    context.emit(type, before.id(), 0, amount);
    return Decision.acceptAndRead(context, this, before.id());
  }

  /**
   * Accepts the command without changing the option. Adds a guard, so that the commit fails if the
   * option was changed concurrently.
   */
  default Decision<ProductOption> unchanged(ProductOptionRow row, DecisionContext context) {
    context.guard(Table.PRODUCT_OPTIONS, row);
    return Decision.acceptAndRead(context, this, row.id());
  }
}
