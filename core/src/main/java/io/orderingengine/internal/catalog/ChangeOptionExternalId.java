package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.ChangeExternalId;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Changes or clears the external id of an option. */
record ChangeOptionExternalId(long id, @Nullable String externalId)
    implements ChangeExternalId<ProductOptionRow, ProductOption> {
  @Override
  public Table<ProductOptionRow> table() {
    return Table.PRODUCT_OPTIONS;
  }

  @Override
  public Rejection notFound() {
    return new ProductOptionNotFound(ProductOptionId.of(id));
  }

  @Override
  public void write(ProductOptionRow row, DecisionContext context) {
    context.update(
        table(),
        row,
        new ProductOptionRow(
            row.id(),
            row.productId(),
            row.optionValue(),
            row.price(),
            row.stock(),
            row.onSale(),
            externalId,
            row.createdAt(),
            context.now(),
            row.itemName(),
            row.perCustomer(),
            row.limitOptionId(),
            row.countedAt(),
            row.shortage(),
            row.countVersion()));
    context.emit(EventType.PRODUCT_RENAMED, row.productId(), 0, 0);
  }

  @Override
  public ProductOption read(StoreQueries queries, long resultId, Instant now) {
    return CatalogConverter.productOption(requireVisible(queries.find(table(), resultId)));
  }
}
